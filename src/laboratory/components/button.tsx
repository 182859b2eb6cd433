// The shared button, with its variants and sizes.
import type { ComponentProps } from 'react';

type Variant = 'primary' | 'plain' | 'quiet' | 'link';
type Size = 'normal' | 'narrow' | 'small' | 'tiny' | 'square' | 'small-square' | 'tiny-square';

interface ButtonProps extends ComponentProps<'button'> {
  readonly look?: Variant;
  readonly size?: Size;
}

const BASE_CLASS =
  'inline-flex shrink-0 items-center justify-center gap-1.5 rounded-md border whitespace-nowrap select-none disabled:cursor-not-allowed disabled:opacity-45 aria-disabled:cursor-not-allowed aria-disabled:opacity-45';
const SIZES: Readonly<Record<Size, string>> = {
  normal: 'h-8 px-3',
  narrow: 'h-8 px-2.5',
  small: 'h-7 px-2',
  tiny: 'h-6 px-1',
  square: 'size-8',
  'small-square': 'size-7',
  'tiny-square': 'size-6',
};
const VARIANTS: Readonly<Record<Exclude<Variant, 'link'>, string>> = {
  primary: 'border-transparent bg-accent font-medium text-accent-ink not-disabled:hover:brightness-110',
  plain: 'border-line bg-panel text-ink not-disabled:hover:bg-raised aria-pressed:bg-raised',
  quiet:
    'border-transparent text-ink-2 not-disabled:hover:bg-raised not-disabled:hover:text-ink aria-pressed:bg-raised aria-pressed:text-ink',
};
const LINK =
  'inline rounded-sm text-ink-2 underline decoration-line-strong underline-offset-2 not-disabled:hover:text-ink disabled:cursor-not-allowed disabled:opacity-45';

export function Button({ look = 'plain', size = 'normal', className = '', type = 'button', ...rest }: ButtonProps) {
  const variantClass = look === 'link' ? LINK : `${BASE_CLASS} ${SIZES[size]} ${VARIANTS[look]}`;
  return <button type={type} className={`${variantClass} ${className}`} {...rest} />;
}
