// Links that lead nowhere, with the texts of the real ones. Tests of the layout need the room that those take.

import type { Product } from '../context/products';

const open = (): void => undefined;

export const PLACEHOLDER_PRODUCT: Product = {
  topBarLinks: [{ label: 'Course', open }],
  welcomeLinks: [
    { label: 'Watch the demo', detail: 'A partition and its repair, in a minute', open },
    { label: 'Take the course', detail: 'Thirteen short chapters', open },
    { label: 'Debug a conflict', detail: 'Check your own merge function', open },
  ],
};
