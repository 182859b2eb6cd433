// A key that a node hands off and deletes must be stored on every owner.
import { describe, expect, it } from 'vitest';
import { labTime, messageId } from '#base/ids.ts';
import type { EventBody } from '../../trace/events/event';
import { node, nodes, sibling, stored, type TraceBuilder } from '../../trace/testing/trace-builder';
import { opened, violationMessages } from '../testing/run-check';
import { checkHandedOffEverywhere } from './handed-off-everywhere';

describe('checkHandedOffEverywhere', () => {
  const copy = stored('k', 'n1:1', [sibling('n1:1', 'milk')]);
  const given: EventBody = { kind: 'KeyHandedOff', key: 'k', to: nodes('n1 n3'), hintFor: undefined };
  const hint: EventBody = {
    kind: 'HintStored',
    key: 'k',
    owner: node('n9'),
    siblings: [sibling('n1:1', 'milk')],
    held: 1,
  };

  it('passes when every owner has the handed-off key, and fails when one lacks it (rule 32)', () => {
    const both = opened()
      .by('n2', copy)
      .by('n1', copy)
      .by('n3', stored('k', 'n1:1 n3:1', [sibling('n3:1', 'oat')]));
    expect(violationMessages(both.by('n2', given), checkHandedOffEverywhere)).toEqual([]);
    expect(violationMessages(opened().by('n2', copy).by('n1', copy).by('n2', given), checkHandedOffEverywhere)).toEqual(
      ['n2 deleted k (n1:1) although n3 did not have it'],
    );
    const hinted = opened()
      .by('n2', hint)
      .by('n1', copy)
      .by('n2', { ...given, hintFor: node('n9') });
    expect(violationMessages(hinted, checkHandedOffEverywhere)).toEqual([
      'n2 deleted k (n1:1) although n3 did not have it',
    ]);
  });

  it('lets an owner lack a handed-off version only if that version was deleted and purged (rule 28)', () => {
    const reaped: EventBody = {
      kind: 'TombstoneReaped',
      key: 'k',
      dots: [{ actor: node('n3'), counter: 1 }],
      because: 'confirmed',
    };
    const deletedAt = (clock: string): TraceBuilder =>
      opened()
        .by('n2', copy)
        .by('n1', copy)
        .by('n3', stored('k', clock, [sibling('n3:1', undefined)]))
        .by('n3', reaped);
    expect(violationMessages(deletedAt('n1:1 n3:1').by('n2', given), checkHandedOffEverywhere)).toEqual([]);
    expect(violationMessages(deletedAt('n3:1').by('n2', given), checkHandedOffEverywhere)).toHaveLength(1);
    const purgedAgain = deletedAt('n1:1 n3:1')
      .by('n3', stored('k', 'n3:2', [sibling('n3:2', undefined)]))
      .by('n3', { ...reaped, dots: [{ actor: node('n3'), counter: 2 }] });
    expect(violationMessages(purgedAgain.by('n2', given), checkHandedOffEverywhere)).toEqual([]);
  });

  it('reports a version missing from a wiped owner, unless the owner acknowledged it before the wipe (rule 32)', () => {
    const acknowledged = (to: string): EventBody => ({
      kind: 'MessageSent',
      id: messageId(`n3>${to}#1`),
      to: node(to),
      type: 'AcknowledgeHandOff',
      due: labTime(9000),
      key: 'k',
      request: undefined,
      copyOf: undefined,
    });
    const wiped: EventBody = { kind: 'DiskWiped', subject: node('n3') };
    const missing = ['n2 deleted k (n1:1) although n3 did not have it'];
    const held = (): TraceBuilder => opened().by('n2', copy).by('n1', copy).by('n3', copy);
    const underWay = held().by('n3', acknowledged('n2')).by('lab', wiped).by('n2', given);
    expect(violationMessages(underWay, checkHandedOffEverywhere)).toEqual([]);
    const silent = held().by('lab', wiped).by('n2', given);
    expect(violationMessages(silent, checkHandedOffEverywhere)).toEqual(missing);
    const toAnother = held().by('n3', acknowledged('n4')).by('lab', wiped).by('n2', given);
    expect(violationMessages(toAnother, checkHandedOffEverywhere)).toEqual(missing);
    const untrue = opened().by('n2', copy).by('n1', copy).by('n3', acknowledged('n2')).by('lab', wiped);
    expect(violationMessages(untrue.by('n2', given), checkHandedOffEverywhere)).toEqual(missing);
    const grown = held()
      .by('n3', acknowledged('n2'))
      .by('lab', wiped)
      .by('n2', stored('k', 'n1:2', [sibling('n1:2', 'oat')]));
    expect(
      violationMessages(grown.by('n1', stored('k', 'n1:2', [])).by('n2', given), checkHandedOffEverywhere),
    ).toEqual(['n2 deleted k (n1:2) although n3 did not have it']);
  });

  it('in cp mode, accepts an owner whose version is newer than the handed-off one, not older (rules 18, 32)', () => {
    const cut = (owned: string) =>
      opened({ consistency: 'cp', clockLimit: 1 })
        .by('n2', stored('k', 'n1:2', [sibling('n1:2', 'milk')]))
        .by('n1', stored('k', 'n1:2', [sibling('n1:2', 'milk')]))
        .by('n3', stored('k', owned, [sibling(owned, 'oat')]))
        .by('n2', given);
    expect(violationMessages(cut('n3:3'), checkHandedOffEverywhere)).toEqual([]);
    expect(violationMessages(cut('n3:1'), checkHandedOffEverywhere)).toEqual([
      'n2 deleted k (n1:2) although n3 did not have it',
    ]);
  });
});
