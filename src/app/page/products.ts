// The table of products. Menus, the welcome card and the palette list their links in this order, and an address that
// two of them recognise goes to the first.

import { COURSE } from '#course/page/course-product.tsx';
import { DEBUGGER } from '#debugger/page/debugger-product.tsx';
import type { Product } from '#laboratory/context/products.ts';
import { LABORATORY } from '#laboratory/page/laboratory-product.tsx';

export const PRODUCTS: readonly Product[] = [COURSE, DEBUGGER, LABORATORY];
