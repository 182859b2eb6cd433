// Applies the theme and projector mode to the document, as index.html does before the first paint. Uses an insertion
// effect so that rem-based panel sizes are correct when first measured.
import { useInsertionEffect } from 'react';
import { type Theme, useUiStore } from '../state/ui-store';

export function useAppearance(): Theme {
  const theme = useUiStore((ui) => ui.theme);
  const projector = useUiStore((ui) => ui.projector);
  useInsertionEffect(() => {
    const { dataset } = document.documentElement;
    if (theme === 'system') delete dataset.theme;
    else dataset.theme = theme;
    if (projector) dataset.projector = '';
    else delete dataset.projector;
  }, [theme, projector]);
  return theme;
}
