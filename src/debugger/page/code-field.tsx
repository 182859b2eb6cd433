// A text box for code or data that is as high as its content.
import type { ComponentProps } from 'react';
import { TextArea } from '#laboratory/components/fields.tsx';

/** The ref is inline, so that it runs on every render. */
export const CodeField = (props: ComponentProps<typeof TextArea>) => (
  <TextArea ref={(box) => fitToContent(box)} rows={1} spellCheck={false} translate="no" {...props} />
);

function fitToContent(box: HTMLTextAreaElement | null): void {
  if (box === null) return;

  const { scrollTop } = box;
  box.style.height = '';
  if (box.scrollHeight > box.clientHeight)
    box.style.height = `${box.scrollHeight + box.offsetHeight - box.clientHeight}px`;
  box.scrollTop = scrollTop;
}
