// @module-tag long
import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '../../base/ids';
import { navigate } from '../browser/address';
import { changeRun, useRuns } from '../state/runs';
import { useTeaching } from '../state/teaching';
import { createLab } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { createActions } from './actions';

const button = (name: string) => page.getByRole('button', { name, exact: true });

it('names the put that followed a wipe, and leaves the earlier disk to the node’s menu', async () => {
  const lab = await mountLaboratory({ lab: await createLab({ nodes: 3 }), ui: { selectedKey: 'cart:alice' } });
  const commands = () => lab.commandLog().map(({ command }) => command.kind);
  await createActions(lab).wipeNode(nodeId('n3'));
  await expect.element(button('Undo wipe the disk of n3')).toBeVisible();
  await lab.runFor(15_000);
  await button('Put').click();
  await expect.poll(commands).toEqual(['Wipe', 'Request']);
  await lab.runFor(1000);

  await expect.element(button('Undo the put of “cart:alice”')).toBeVisible();

  await page.getByTitle('n3', { exact: true }).click();
  await page.getByRole('menuitem', { name: 'Restore its earlier disk' }).click();
  await expect.element(page.getByText('lose its replicas of the later writes to “cart:alice”').first()).toBeVisible();
  expect(commands()).toEqual(['Wipe', 'Request']);
  await button('Restore the old disk').click();
  await expect.poll(commands).toEqual(['Wipe', 'Request', 'Kill', 'ImportDisk', 'Start']);
});

it('goes on without a question or a strip after the Undo of a write, except in a live class', async () => {
  const lab = await mountLaboratory({ lab: await createLab({ nodes: 3 }), ui: { selectedKey: 'cart' } });
  await lab.put('cart', 'pen');
  await lab.put('cart', 'oops');
  await button('Undo the put of “cart”').click();

  await expect.element(page.getByText('The earlier state is under Runs.').first()).toBeVisible();
  await expect.poll(() => document.querySelector('[data-ring]')?.textContent).not.toContain('oops');
  expect(lab.commandLog()).toHaveLength(2);
  const strip = page.getByRole('region', { name: 'Run', exact: true });
  expect(strip.query()).toBeNull();

  useTeaching.setState({ isTeaching: true });
  await expect.element(strip).toBeVisible();
  useTeaching.setState({ isTeaching: false });
  changeRun(useRuns.getState().shown, { isSame: false });
  await expect.element(strip).toHaveTextContent('diverged');
  expect(button('Close this run').query()).toBeNull();
});

it('lets the user pass over its question: with Escape, a click elsewhere, or another page', async () => {
  const lab = await mountLaboratory({ lab: await createLab({ nodes: 3 }), ui: { selectedKey: 'cart' } });
  await createActions(lab).wipeNode(nodeId('n3'));
  await lab.runFor(1000);
  await lab.load({ durationMs: 200 });
  const undo = button('Undo wipe the disk of n3');
  const answer = button('Cancel');

  await undo.click();
  await expect.element(answer).toHaveFocus();
  await userEvent.keyboard('{Escape}');
  await expect.element(answer).not.toBeInTheDocument();
  await expect.element(undo).toHaveFocus();

  await undo.click();
  await expect.element(answer).toHaveFocus();
  const field = page.getByRole('textbox', { name: 'Key' });
  await field.click();
  await expect.element(field).toHaveFocus();

  navigate('#debug-conflict');
  await expect.element(answer).not.toBeInTheDocument();
});

it('leaves Ctrl+Z to the field that is being typed in', async () => {
  const lab = await mountLaboratory({ lab: await createLab({ nodes: 3 }) });
  await createActions(lab).killNode(nodeId('n2'));
  const field = page.getByRole('textbox', { name: 'Key' });
  await field.click();
  await userEvent.keyboard('{End}x{Control>}z{/Control}');
  await expect.element(field).toHaveValue('cart:alice');
  expect(lab.commandLog()).toHaveLength(1);

  await userEvent.keyboard('{Escape}{Control>}z{/Control}');
  await expect.poll(() => lab.commandLog().map(({ command }) => command.kind)).toEqual(['Kill', 'Start']);
});

it('does not take a crash for the last action after a join', async () => {
  const lab = await createLab();
  const actions = createActions(await mountLaboratory({ lab }));
  await actions.killNode(nodeId('n2'));
  await actions.addNode({ id: 'n6' });
  await actions.undoLastAction();

  await expect.element(page.getByText('This cannot be undone: add n6.').first()).toBeVisible();
  expect(lab.view('nodes').get(nodeId('n2'))?.state).not.toBe('live');
});
