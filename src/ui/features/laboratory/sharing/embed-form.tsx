// The Embed part of the share dialog: what to embed, its theme, and the code to copy.

import { useState } from 'react';
import type { Run } from '../../../../lab/runs/run-file';
import { pageUrl } from '../../../browser/address';
import { SegmentedControl } from '../../../components/segmented-control';
import { isLessonFinished } from '../../../session/active-lesson';
import { shownExerciseOf, shownLessonOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import type { Theme } from '../../../state/ui-store';
import { LinkField } from './link-field';
import { localhostWarning, type RunLink, runLink } from './run-names-and-links';

const THEMES = [
  { value: 'system', label: 'Visitor’s theme' },
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
] as const;

interface Content extends RunLink {
  readonly label: string;
  readonly title: string;
}

export function EmbedForm({ run }: { readonly run: Run }) {
  const [contents, runContent] = [useEmbeddableCourseContent(), embedContentForRun(run)];
  const [chosen, choose] = useState((contents[0] ?? runContent).label);
  const [theme, setTheme] = useState<Theme>('system');
  const { address, title, note } = contents.find(({ label }) => label === chosen) ?? runContent;
  const options = [...contents, runContent].map(({ label }) => ({ value: label, label }));
  return (
    <>
      <div className="flex flex-wrap gap-2">
        {options.length > 1 && <SegmentedControl label="Content" value={chosen} options={options} onChange={choose} />}
        <SegmentedControl label="Theme" value={theme} options={THEMES} onChange={setTheme} />
      </div>
      <LinkField
        label="Embed code"
        address={address && embedCode({ link: address, title, theme })}
        note={address === undefined ? note : localhostWarning()}
      />
    </>
  );
}

const embedContentForRun = (run: Run): Content => ({
  ...runLink(run),
  label: 'Run',
  title: run.name ?? 'run',
});

/** Lists embed options for the displayed lesson or exercise. Assignments need storage, which embeds lack. */
function useEmbeddableCourseContent(): readonly Content[] {
  const lesson = useSession(shownLessonOf);
  const task = useSession(shownExerciseOf)?.task;
  const embedContent = (label: string, title: string, hash: string): Content => ({
    label,
    title,
    address: pageUrl(hash),
    note: undefined,
  });
  if (task !== undefined && task.assignment === undefined)
    return [embedContent('Exercise', task.exercise.title, `#${task.link}`)];
  if (lesson === undefined || lesson.hash === '') return [];
  const { story, hash, step } = lesson;
  const whole = embedContent('Lesson', story.title, hash);
  const hasStepRoute = hash.startsWith('#lesson=') && step > 0 && !isLessonFinished(lesson);
  return hasStepRoute ? [whole, embedContent(`From step ${step + 1}`, story.title, `${hash}/${step + 1}`)] : [whole];
}

interface Embed {
  /** The address that opens the same content in the full page. */
  readonly link: string;
  /** The iframe's title, for screen readers. Untrusted text. */
  readonly title: string;
  readonly theme: Theme;
}

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Builds the HTML that embeds a lesson, an exercise or a run in another page. */
export function embedCode({ link, title, theme }: Embed): string {
  const url = new URL(link);
  url.search = theme === 'system' ? 'embed' : `embed&theme=${theme}`;
  const attributes = {
    src: url.href,
    title: `Ringside: ${title}`,
    width: '800',
    height: '500',
    loading: 'lazy',
    style: 'max-width: 100%; border: 0',
  };
  const html = Object.entries(attributes).map(([name, value]) => `${name}="${escapeAttribute(value)}"`);
  return `<iframe ${html.join(' ')}></iframe>`;
}
