// @module-tag long
// The frame of the page: notices, Undo, navigation and the focus on arrival.

import { type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Locator, page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import { startDesignTask, useTaskSource } from '#course/page/state/design-task-source.ts';
import { loadWork } from '#course/page/state/load-work.ts';
import { BUILDER_ROUTE, COURSE_ROUTE } from '#course/page/state/routes.ts';
import { useTeaching } from '#course/page/state/teaching.ts';
import { mountLesson, mountWithCourse } from '#course/page/testing/mount-course.tsx';
import { createActions } from '#laboratory/actions/actions.ts';
import { DURING_CLASS } from '#laboratory/actions/undo-choice.ts';
import { currentHash, navigate, replaceHash } from '#laboratory/browser/address.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { ask } from '#laboratory/browser/question-toast.tsx';
import { toast } from '#laboratory/browser/toast.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { ChunkError } from '#laboratory/components/chunk-error.tsx';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { openRuns } from '#laboratory/state/open-run.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { recordViewHistory, withoutHistoryEntry } from '#laboratory/state/view-history.ts';
import { button } from '#laboratory/testing/controls.ts';
import { createLab, mount, screenshot } from '#laboratory/testing/mount.tsx';
import { boxesOverlap } from '#laboratory/views/picture/geometry/label-placement.ts';
import { validateScenario } from '#simulator/analysis/comparison/comparison.ts';
import { PRODUCTS } from './products';
import { useRunRoute } from './use-run-route';

// No notice covers the network, a figure, the rows, or Put and Get.
describe('notices', () => {
  const KEY = 'cart:alice';
  const WINDOWS = [
    [1366, 650],
    [1920, 950],
    [390, 700],
    [844, 340],
  ] as const;
  const PICTURE = '[data-node], [data-card], [data-ring-client], [data-figure], [data-rows]';
  const ADVICE = 'The write will be sent when the history before the reload is restored. Try again afterwards.';

  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());

  /** `picture` selects what must stay clear, besides Put and Get. */
  async function expectClear(notice: Locator, picture = PICTURE): Promise<void> {
    await expect.element(notice).toBeVisible();
    const covered = () => {
      const box = (notice.element().closest('[data-sonner-toast]') ?? notice.element()).getBoundingClientRect();
      const kept = [...document.querySelectorAll(picture), ...button('Put').elements(), ...button('Get').elements()];
      const overlapped = kept.filter((each) => boxesOverlap(each.getBoundingClientRect(), box));
      const isOutside = box.top < 0 || box.top > innerHeight - 20 || box.left < 0 || box.right > innerWidth;
      return [...overlapped.map(({ textContent }) => textContent), ...(isOutside ? ['outside the window'] : [])];
    };

    expect(boxesOf(picture)).not.toEqual([]);
    await expect.poll(() => document.querySelector('[data-sonner-toast][data-mounted=false]')).toBeNull();
    await expect.poll(covered).toEqual([]);
  }

  async function labWithCart() {
    const lab = await createLab();
    await lab.client('phone').put(KEY, ['pen']);
    await lab.runFor(100);
    return lab;
  }

  describe.each(WINDOWS)('at %i × %i', (width, height) => {
    const window = [width, height] as const;
    const ui = { selectedKey: KEY };

    it('Undo’s notice and question are clear of the picture', async () => {
      await mountWithCourse({ lab: await labWithCart(), window, ui });
      await page.getByRole('button', { name: /^undo/i }).click();
      await expectClear(page.getByText(/^Undone: the put/).first());
      await screenshot(`notice-undo-${width}`);

      const choices = [{ label: 'Cancel' }, { label: 'Wipe the disk' }];
      ask('undo', 'Wipe the disk of n3?', `This cannot be undone. ${DURING_CLASS}`, choices);
      await expectClear(button('Wipe the disk'));
      await expect.element(button('Wipe the disk')).toBeInViewport({ ratio: 1 });
      await screenshot(`notice-question-${width}`);
    });

    it('a toast is clear of the small network beside another view, and of a lesson’s picture', async () => {
      const advice = page.getByText(ADVICE).first();
      await mountWithCourse({ lab: await labWithCart(), window, ui: { ...ui, stage: 'versions' } });
      toast(ADVICE, { duration: Number.POSITIVE_INFINITY, action: { label: 'Back to now', onClick: () => undefined } });
      await expectClear(advice, `${PICTURE}, [data-part~=version]`);
      await screenshot(`notice-versions-${width}`);

      await mountLesson('demo', 2, { window });
      await expect.poll(() => boxesOf('[data-figure]')).not.toEqual([]);
      toast(ADVICE, { duration: Number.POSITIVE_INFINITY });
      await expectClear(advice);
      await screenshot(`notice-lesson-${width}`);
    });

    it('a blocked join and the explanation of a key are clear of the ring', async () => {
      const lab = await labWithCart();
      await lab.partition([['n1'], ['n2'], ['n3'], ['n4']]);
      await lab.pause();
      void lab.addNode().catch(() => undefined); // the join never ends
      await lab.runFor(3000);
      await mountWithCourse({ lab, window, ui });
      await expectClear(page.getByRole('complementary', { name: 'Ring membership change' }), '[data-ring]');
      await screenshot(`notice-join-${width}`);

      await mountWithCourse({ lab: await labWithCart(), window, ui });
      useUiStore.setState({ explained: 'key' });
      await expectClear(page.getByRole('complementary', { name: 'Placement explanation' }), '[data-ring]');
      await screenshot(`notice-why-${width}`);
    });

    it('the question whether to wait for the repair neither covers nor resizes the picture', async () => {
      const lab = await createLab();
      await lab.partition([['n1', 'n2']]);
      await lab.client('laptop').put(KEY, ['pen', 'cup'], { via: 'n4' });
      await lab.client('phone').put(KEY, ['pen', 'map'], { via: 'n1' });
      await lab.runFor(15_000);
      await mountWithCourse({ lab, window, ui: { ...ui, waitsBetweenActions: true } });
      await button('Play').click();
      await page.getByRole('button', { name: /^heal/i }).first().click();
      const before = boxesOf('[data-ring]');

      await button('Get').click();
      await expect.element(button('After the repair')).toBeInViewport({ ratio: 1 });
      await expectClear(page.getByTestId('next-action'));
      expect(boxesOf('[data-ring]')).toEqual(before);
      await screenshot(`notice-next-${width}`);
    });
  });
});

describe('Undo', () => {
  const commands = () =>
    useRuns
      .getState()
      .mainLab?.commandLog()
      .map(({ command }) => command.kind);
  const notice = (text: string | RegExp) => page.getByText(text).first();

  it('is off during a live class, and never goes back into one', async () => {
    const lab = await mountWithCourse({ lab: await createLab({ nodes: 3 }), ui: { selectedKey: 'cart' } });
    const actions = createActions(lab);
    useTeaching.setState({ isTeaching: true });
    await lab.client('student').put('cart', 'pen');
    await actions.undoLastAction();
    await expect.element(notice(DURING_CLASS)).toBeVisible();

    useTeaching.setState({ isTeaching: false });
    await actions.killNode(nodeId('n2'));
    await button('Undo crash n2').click();
    await expect.poll(commands).toEqual(['Request']);
    await userEvent.keyboard('u');
    await expect.element(notice(/does not go back into a live class/)).toBeVisible();
    await expect.element(button('Undo')).toBeDisabled();
  });

  it('asks before a wipe that it could not take back, and lets the user pass over that question', async () => {
    const lab = await mountWithCourse({ lab: await createLab({ nodes: 3 }), ui: { selectedKey: 'cart' } });
    const wipe = () => createActions(lab).wipeNode(nodeId('n3'));
    const answer = button('Cancel');
    useTeaching.setState({ isTeaching: true });

    await wipe();
    await expect.element(answer).toHaveFocus();
    await userEvent.keyboard('{Escape}');
    await expect.element(answer).not.toBeInTheDocument();

    await wipe();
    await expect.element(answer).toHaveFocus();
    const field = page.getByRole('textbox', { name: 'Key' });
    await field.click();
    await expect.element(field).toHaveFocus();
    navigate('#debug-conflict');
    await expect.element(answer).not.toBeInTheDocument();
    expect(commands()).toEqual([]);

    await wipe();
    await button('Wipe the disk').click();
    await expect.poll(commands).toEqual(['Wipe']);
  });

  it('leaves Ctrl+Z to the field that is being typed in', async () => {
    const lab = await mountWithCourse({ lab: await createLab({ nodes: 3 }) });
    await createActions(lab).killNode(nodeId('n2'));
    const field = page.getByRole('textbox', { name: 'Key' });
    await field.click();
    await userEvent.keyboard('{End}x{Control>}z{/Control}');
    await expect.element(field).toHaveValue('cart:alice');
    expect(lab.commandLog()).toHaveLength(1);

    await userEvent.keyboard('{Escape}{Control>}z{/Control}');
    await expect.poll(commands).toEqual([]);
    await userEvent.keyboard('{Control>}{Shift>}z{/Shift}{/Control}');
    await expect.poll(commands).toEqual(['Kill']);
  });

  it('takes back an action that is still loading, and not the one before it', async () => {
    const actions = createActions(await mountWithCourse({ lab: await createLab({ nodes: 3 }) }));
    await actions.killNode(nodeId('n2'));
    void actions.wipeNode(nodeId('n3'));
    await actions.undoLastAction();

    await expect.element(notice('Undone: wipe the disk of n3')).toBeVisible();
    expect(commands()).toEqual(['Kill']);
  });
});

function TwoPages({ first, second }: { readonly first: ReactNode; readonly second: ReactNode }) {
  const [isFirst, setFirst] = useState(true);
  return (
    <>
      {isFirst ? first : second}
      <button type="button" onClick={() => setFirst(false)}>
        Next page
      </button>
      <ChunkError />
    </>
  );
}

// What moving between pages and views does to the title, the address and failed downloads.
describe('navigation', () => {
  it('the tab’s title follows a page that changes under the same header', async () => {
    const header = (title: string) => <PageHeader title={title}>{title}</PageHeader>;
    await mount(<TwoPages first={header('Quorums')} second={header('Gossip')} />);
    expect(document.title).toBe('Quorums · Ringside');

    await button('Next page').click();
    expect(document.title).toBe('Gossip · Ringside');
  });

  it('leaving a page that failed to download removes its retry button', async () => {
    const Unavailable = lazyComponent<object>(() =>
      Promise.reject(new TypeError('Failed to fetch dynamically imported module')),
    );
    await mount(<TwoPages first={<Unavailable />} second={null} />);
    await button('Cancel').click();
    await expect.element(button('Retry loading')).toBeVisible();

    await button('Next page').click();
    expect(button('Retry loading').query()).toBeNull();
  });

  it('the address still follows the chosen view after a navigation has restored another', async () => {
    await mount(null);
    onTestFinished(recordViewHistory());
    const { choose } = useUiStore.getState();
    withoutHistoryEntry(() => choose({ stage: 'gossip' }));

    choose({ stage: 'storage' });
    expect(currentHash()).toBe('#stage=storage');
  });

  it('starting a design task opens the assignment builder with the comparison', async () => {
    await mount(null);
    const comparison = { scenario: validateScenario({ steps: [{ kill: 'n1' }] }), designs: [] };

    startDesignTask(comparison);
    expect(currentHash()).toBe(BUILDER_ROUTE);
    expect(useTaskSource.getState()).toBe(comparison);
  });
});

function Router() {
  return <p>{useRunRoute() ? 'waiting' : 'ready'}</p>;
}

describe('an exercise that is still loading', () => {
  it.each([
    { what: 'opens if the user stays', next: undefined, opened: ['Concurrent writes and siblings'] },
    { what: 'does not open if the user leaves, even before `hashchange` has fired', next: COURSE_ROUTE, opened: [] },
  ])('$what', async ({ next, opened }) => {
    await loadWork(); // so that the exercise needs no further task to begin
    await mount(<Router />, { products: PRODUCTS });
    const openings = new Set<string>();
    onTestFinished(useRuns.subscribe(({ opening }) => opening && openings.add(opening.name)));

    replaceHash('#exercise=two-truths');
    flushSync(() => window.dispatchEvent(new HashChangeEvent('hashchange')));
    expect(page.getByText('waiting').query()).not.toBeNull();
    if (next !== undefined) navigate(next);

    await expect.element(page.getByText('ready')).toBeVisible();
    expect([...openings]).toEqual(opened);
  });

  it('is cancelled if the user leaves just before its run is ready', async () => {
    await mount(null);
    const isShown = openRuns('exercise', { activity: 'exercise' }, async () => {
      navigate(COURSE_ROUTE);
      return {};
    });

    expect(useRuns.getState().opening).toBeUndefined();
    expect(await isShown).toBe(false);
  });
});

describe('the heading of a new page', () => {
  it.each([
    { what: 'a new question takes the focus', isKnown: false },
    { what: 'a question that the user has met before leaves the focus alone', isKnown: true },
  ])('$what', async ({ isKnown }) => {
    window.focus(); // a question does not take the focus from the page around its frame
    await mount(
      <ArrivalHeading label="Question" isKnown={isKnown}>
        Does the put succeed?
      </ArrivalHeading>,
    );
    const question = page.getByRole('group', { name: 'Question' }).element();
    expect(document.activeElement).toBe(isKnown ? document.body : question);
  });
});
