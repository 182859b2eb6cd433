// Chooses the Overview's figure from the captions. The choice depends only on the captions so far, so a rewound run, a
// link and a slide show the figure that the live run had.
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { Mechanism } from '#base/view-names.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { isAboutConcurrentWrites, isOneOf, type Kinds } from '#simulator/trace/story/step-kinds.ts';

const FALLBACKS: Kinds = ['node-skipped', 'hint-stored'];

const isGenerated = ({ topic, request }: Beat): boolean =>
  topic === 'traffic' || (request !== undefined && isLoadRequest(request));

/** Returns the mechanism of the caption, or else that of the latest one before it which has a mechanism. */
export function figureOfCaption(caption: CaptionedBeat | undefined, captions: readonly CaptionedBeat[]): Mechanism {
  if (caption === undefined) return 'ring';

  const position = captions.findIndex(({ id }) => id === caption.id);
  const earlier = position === -1 ? captions.filter(({ index }) => index < caption.index) : captions.slice(0, position);
  const chooser = new FigureChooser();
  return [...earlier, caption].reduce<Mechanism>((figure, each) => chooser.mechanismOf(each) ?? figure, 'ring');
}

/** Returns the figure without which the Overview would not show what the caption says. */
export function figureNeededBy(caption: Beat | undefined): Mechanism | undefined {
  if (caption?.topic === 'failure-detection' || caption?.topic === 'gossip') return 'gossip';
  return caption?.topic === 'anti-entropy' ? 'merkle' : undefined;
}

/** Reads the captions in their order. */
class FigureChooser {
  private hasTraffic = false;
  /** The keys of the user's requests, and the latest of them. */
  private readonly ownKeys = new Set<string>();
  private lastKey: string | undefined;
  /** The keys with concurrent writes that no later write has replaced. */
  private readonly conflicts = new Set<string>();
  /** The latest request that was about a conflict. Its later captions keep that figure. */
  private conflictRequest: string | undefined;

  mechanismOf(caption: CaptionedBeat): Mechanism | undefined {
    const { topic, key, request, parts = [caption] } = caption;
    if (isGenerated(caption)) {
      this.hasTraffic = true;
      return undefined;
    }

    const needed = figureNeededBy(caption);
    if (needed === 'gossip') return needed;
    const isOwn = request !== undefined || (key !== undefined && this.ownKeys.has(key));
    if (this.hasTraffic && !isOwn) return undefined;
    if (needed !== undefined || key === undefined) return needed;

    const isNewKey = topic === 'request' && key !== this.lastKey;
    if (isNewKey) {
      this.ownKeys.add(key);
      this.lastKey = key;
    }

    const isConflict = isAboutConcurrentWrites(caption);
    if (isConflict) {
      this.conflicts.add(key);
      this.conflictRequest = request;
    }
    if (parts.some(({ statement }) => statement.kind === 'write-replaces' && statement.concurrent.length === 0))
      this.conflicts.delete(key);
    if (isConflict || (request !== undefined && request === this.conflictRequest)) return 'versions';

    if (!isNewKey && !parts.some((step) => isOneOf(FALLBACKS, step))) return undefined;
    return this.conflicts.has(key) ? 'versions' : 'ring';
  }
}
