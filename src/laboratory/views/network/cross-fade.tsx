// Fades from one arrangement of the network to the next. Gliding cards would pass through each other.
import { Component, createRef, type HTMLAttributes } from 'react';

interface CrossFadeProps extends HTMLAttributes<HTMLDivElement> {
  /** Changes when the nodes take other places. */
  readonly arrangement: string;
}

/** The old picture is gone before the new one appears, because cards that move a little would have double text. */
const FADE_MS = { out: 80, in: 240 };

/** Covers the new picture with a still copy of the old one, and fades both. Only a class sees the DOM before an update. */
export class CrossFade extends Component<CrossFadeProps> {
  readonly #picture = createRef<HTMLDivElement>();
  #still: HTMLElement | undefined;

  override getSnapshotBeforeUpdate({ arrangement }: CrossFadeProps): HTMLElement | null {
    const picture = this.#picture.current;
    const isWanted = arrangement !== this.props.arrangement && !matchMedia('(prefers-reduced-motion: reduce)').matches;
    return picture !== null && isWanted ? stillOf(picture) : null;
  }

  override componentDidUpdate(_props: CrossFadeProps, _state: unknown, still: HTMLElement | null): void {
    if (still === null) return;

    this.#still?.remove();
    this.#still = still;
    this.#picture.current?.after(still);
    const duration = FADE_MS.out + FADE_MS.in;
    const offset = [0, FADE_MS.out / duration, 1];
    still.firstElementChild?.animate({ opacity: [1, 0, 0], offset }, duration);
    still.animate({ opacity: [1, 1, 0], offset, easing: ['linear', 'ease-out'] }, duration).onfinish = () =>
      still.remove();
  }

  override componentWillUnmount(): void {
    this.#still?.remove();
  }

  override render() {
    const { arrangement: _, ...props } = this.props;
    return <div ref={this.#picture} {...props} />;
  }
}

/** The copy takes no input and has no names, so that nothing finds it in place of the picture. Exports leave it out. */
function stillOf(picture: HTMLElement): HTMLElement {
  const still = document.createElement('div');
  still.append(picture.cloneNode(true));
  for (const element of still.querySelectorAll('*'))
    for (const name of element.getAttributeNames())
      if (/^(data-|aria-|id$|title$)/.test(name)) element.removeAttribute(name);

  Object.assign(still, { inert: true, ariaHidden: 'true' });
  Object.assign(still.dataset, { fading: '', controls: '' });
  still.className = 'pointer-events-none absolute inset-0 z-3 bg-stage **:animate-none!';
  return still;
}
