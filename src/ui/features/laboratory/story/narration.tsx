// Narrates the displayed lab while mounted.
import { useEffect } from 'react';
import { useLab } from '../../../context/lab-context';
import { Narrator } from './narrator';

export function Narration() {
  const lab = useLab();
  useEffect(() => new Narrator(lab).connect(), [lab]);
  return null;
}
