// Makes a text box as high as its content. Call it from an inline ref, which runs on every render.
export function fitToContent(box: HTMLTextAreaElement | null): void {
  if (box === null) return;

  const { scrollTop } = box;
  box.style.height = '';
  if (box.scrollHeight > box.clientHeight)
    box.style.height = `${box.scrollHeight + box.offsetHeight - box.clientHeight}px`;
  box.scrollTop = scrollTop;
}
