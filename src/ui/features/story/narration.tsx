// Narrates the displayed lab while mounted.
import { useEffect } from 'react';
import { useLab } from '../../context/lab-context';
import { narratorOf } from './narrator';

export function Narration() {
  const lab = useLab();
  useEffect(() => narratorOf(lab).connect(), [lab]);
  return null;
}
