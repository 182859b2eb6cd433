// Decides what a screen reader is given to say, and when. A page can neither hear when speech ends nor take it back, so
// sentences wait here for as long as the previous ones probably take.

/**
 * - `verdict`: the response to the user's answer or action. It goes first, and does not wait.
 * - `notice`: a notification or an error. Like a verdict, but `clear` keeps it.
 * - `text`: a step or a question.
 * - `result`: a caption that states an outcome or a fault.
 * - `routine`: any other caption. A newer caption or a verdict replaces it while it waits.
 */
export type AnnouncementKind = 'verdict' | 'notice' | 'text' | 'result' | 'routine';

interface Announcement {
  readonly text: string;
  readonly kind: AnnouncementKind;
}

/** 200 words a minute. */
const WORD_MS = 300;
/** A change of focus interrupts speech, so the one that accompanies an announcement must come first. */
const SETTLE_MS = 400;
/** A longer backlog is handed over in one piece, so that one key press can silence it. */
const MAX_WAITING = 20;

const isUrgent = ({ kind }: Announcement): boolean => kind === 'verdict' || kind === 'notice';

export class AnnouncementQueue {
  private waiting: Announcement[] = [];
  /** Runs while the screen reader is assumed to be speaking. */
  private speaking: ReturnType<typeof setTimeout> | undefined;
  private settling: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly speak: (text: string) => void) {}

  add(text: string, kind: AnnouncementKind): void {
    const added = { text, kind };
    const isRepeat = isUrgent(added) && this.waiting.some((each) => isUrgent(each) && each.text === text);
    if (text === '' || isRepeat) return;

    const replacesRoutine = kind !== 'text' && kind !== 'notice';
    if (replacesRoutine) this.waiting = this.waiting.filter((each) => each.kind !== 'routine');
    this.waiting.push(added);
    this.settling ??= setTimeout(() => {
      this.settling = undefined;
      this.speakNext();
    }, SETTLE_MS);
  }

  /** Drops what is waiting, because the user has left the step that it is about. */
  clear(): void {
    this.waiting = this.waiting.filter(({ kind }) => kind === 'notice');
    this.stopSpeaking();
  }

  /** A key press silences a screen reader. A backlog keeps its pace, because the next press would cut it off too. */
  onUserInput(): void {
    if (this.waiting.length === 0) this.stopSpeaking();
  }

  private stopSpeaking(): void {
    clearTimeout(this.speaking);
    this.speaking = undefined;
  }

  private speakNext(): void {
    const due = this.takeDue();
    if (due.length === 0) return;

    const text = due.map((each) => each.text).join(' ');
    this.speak(text);
    this.stopSpeaking();
    if (due.length > MAX_WAITING) return;

    this.speaking = setTimeout(() => {
      this.speaking = undefined;
      if (this.settling === undefined) this.speakNext();
    }, WORD_MS * text.split(' ').length);
  }

  private takeDue(): readonly Announcement[] {
    const urgent = this.waiting.filter(isUrgent);
    this.waiting = this.waiting.filter((each) => !isUrgent(each));

    if (this.waiting.length > MAX_WAITING) return [...urgent, ...this.waiting.splice(0)];
    // A busy screen reader reads the live region late, when the next text has already replaced a bare “Correct.”
    if (urgent.length > 0 && !urgent.some(({ text }) => text.includes(' ')))
      return [...urgent, ...this.waiting.splice(0, 1)];
    return urgent.length > 0 || this.speaking !== undefined ? urgent : this.waiting.splice(0, 1);
  }
}
