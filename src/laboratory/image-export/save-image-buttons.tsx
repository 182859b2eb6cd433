// Buttons that save a diagram as SVG or PNG.

import { thrownMessage } from '#base/lab-error.ts';
import { download } from '../browser/download';
import { toast } from '../browser/toast';
import { Button } from '../components/button';
import { toFileName } from '../format/file-name';
import { elementsToSvg, outerHeadline, pictureParts, toSvgBlob } from './element-to-svg';

interface SaveImageButtonsProps {
  /** The diagram's `data-diagram` attribute. */
  readonly diagram: string;
  /** Used in the file name and the accessible labels. */
  readonly name: string;
  /** The headline of a picture of the network. */
  readonly caption?: string | undefined;
}

const FORMATS: readonly ImageFormat[] = ['svg', 'png'];

export function SaveImageButtons({ diagram, name, caption }: SaveImageButtonsProps) {
  const save = (format: ImageFormat) => {
    const parts = pictureParts(document, `[data-diagram="${diagram}"]`);
    const headline = diagram === 'ring' ? (caption ?? 'The cluster') : outerHeadline(parts);
    if (parts.length > 0) void saveImage(parts, headline, `ringside ${name}`, format);
  };
  return (
    <span className="inline-flex gap-2">
      {FORMATS.map((format) => (
        <Button key={format} aria-label={`Save ${name} as ${format.toUpperCase()}`} onClick={() => save(format)}>
          {format.toUpperCase()}
        </Button>
      ))}
    </span>
  );
}

type ImageFormat = 'svg' | 'png';

/** PNG pixels per CSS px, enough for projectors and print. */
const PIXEL_RATIO = 2;

async function saveImage(
  parts: readonly Element[],
  headline: string | undefined,
  name: string,
  format: ImageFormat,
): Promise<void> {
  try {
    const svg = elementsToSvg(parts, { headline });
    const file = format === 'svg' ? toSvgBlob(svg) : await toPngBlob(svg);
    download(file, `${toFileName(name, 'diagram')}.${format}`);
  } catch (thrown) {
    toast.error(`The diagram could not be exported: ${thrownMessage(thrown)}`);
  }
}

async function toPngBlob(svg: string): Promise<Blob> {
  const url = URL.createObjectURL(toSvgBlob(svg));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = image.width * PIXEL_RATIO;
    canvas.height = image.height * PIXEL_RATIO;
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve, reject) =>
      canvas.toBlob(
        (blob) => (blob === null ? reject(new Error('this browser could not encode it as a PNG')) : resolve(blob)),
        'image/png',
      ),
    );
  } finally {
    URL.revokeObjectURL(url);
  }
}
