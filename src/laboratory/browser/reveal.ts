// A ref callback that scrolls a result into view when it appears, because it may be below the fold on a phone.
export const scrollIntoViewRef = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: 'nearest' });
