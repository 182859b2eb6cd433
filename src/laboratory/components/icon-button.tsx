// An icon-only button. Its label serves as the accessible name and the tooltip.

import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';
import { Button } from './button';

interface IconButtonProps extends Omit<ComponentProps<'button'>, 'children'> {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly framed?: boolean;
  readonly small?: boolean;
  readonly tiny?: boolean;
}

export function IconButton({ icon: Icon, label, framed, small, tiny, ...rest }: IconButtonProps) {
  return (
    <Button
      look={framed ? 'plain' : 'quiet'}
      size={tiny ? 'tiny-square' : small ? 'small-square' : 'square'}
      aria-label={label}
      title={label}
      {...rest}
    >
      <Icon aria-hidden size="1rem" strokeWidth={1.75} />
    </Button>
  );
}
