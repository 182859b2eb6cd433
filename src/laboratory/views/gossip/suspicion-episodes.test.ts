import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { SuspicionsView, SuspicionView } from '#simulator/trace/views/views.ts';
import { suspicionEpisodes } from './suspicion-episodes';

const n1 = nodeId('n1');
const n2 = nodeId('n2');
const n3 = nodeId('n3');
const n4 = nodeId('n4');
const at = (ms: number) => labTime(ms * 1000);
const suspicionOf = (over: Partial<SuspicionView> = {}): SuspicionView => ({
  believer: n1,
  subject: n3,
  since: at(5000),
  lastRoseAt: at(0),
  suspectedAt: at(5000),
  confirmed: [],
  denied: [],
  needed: 0,
  verdict: undefined,
  ended: undefined,
  ...over,
});
const episodesOf = (suspicions: SuspicionView[], over: Partial<SuspicionsView> = {}) =>
  suspicionEpisodes({ suspicions, refutations: [], selfDoubts: [], ...over });

describe('suspicion episodes', () => {
  it('list confirmations, denials and the number required', () => {
    const [episode] = episodesOf([
      suspicionOf({
        confirmed: [{ by: n2, at: at(5010) }],
        denied: [{ by: n4, at: at(5011) }],
        needed: 2,
      }),
    ]);
    expect(episode).toMatchObject({ subject: 'n3', state: 'suspected', summary: 'suspected by 1 node' });
    expect(episode?.lines.map(({ text }) => text)).toEqual([
      'no heartbeat for 5 s; n2 confirmed (1 of 2); n4 disagreed',
    ]);
    expect(episodesOf([suspicionOf()])[0]?.lines[0]?.text).toBe('no heartbeat for 5 s; no confirmations');
  });

  it('combine overlapping suspicions of one node and its refutation, and list a later suspicion separately', () => {
    const verdict = { at: at(5020), incarnation: 1, from: undefined };
    const ended = { at: at(9000), incarnation: 2 };
    const stories = episodesOf(
      [
        suspicionOf({ confirmed: [{ by: n2, at: at(5020) }], needed: 1, verdict, ended }),
        suspicionOf({
          believer: n4,
          since: at(5030),
          lastRoseAt: undefined,
          suspectedAt: undefined,
          verdict: { ...verdict, from: n1 },
          ended,
        }),
        suspicionOf({ since: at(30_000), suspectedAt: at(30_000), lastRoseAt: at(25_000) }),
      ],
      { refutations: [{ node: n3, at: at(8990), incarnation: 2, heardFrom: n2 }] },
    );
    expect(stories.map(({ state, since }) => [state, since])).toEqual([
      ['suspected', 30_000_000],
      ['up', 5_000_000],
    ]);
    expect(stories[1]?.lines.map(({ node, text }) => `${node} ${text}`)).toEqual([
      'n1 no heartbeat for 5 s; n2 confirmed (1 of 1); marked down; up again with incarnation 2',
      'n4 marked down after gossip from n1; up again with incarnation 2',
      'n3 learned of the suspicion from n2 and refuted it with incarnation 2',
    ]);
  });

  it('end when the suspect or the observer leaves the ring', () => {
    const ended = (gone: 'believer' | 'subject') => ({ at: at(9000), incarnation: undefined, gone });
    const [episode] = episodesOf([
      suspicionOf({ ended: ended('believer') }),
      suspicionOf({ believer: n2, ended: ended('subject') }),
    ]);
    expect(episode).toMatchObject({ state: 'unknown', summary: 'removed from the ring' });
    expect(episode?.lines.map(({ text }) => text.split('; ').at(-1))).toEqual([
      'the observer left the ring',
      'then it was removed from the ring',
    ]);
  });

  it('include a node that considers itself isolated', () => {
    const alone = { node: n1, at: at(6000), lastHeardAt: at(1000), ended: undefined };
    expect(episodesOf([], { selfDoubts: [alone] })[0]).toMatchObject({
      subject: 'n1',
      summary: 'considers itself isolated',
      lines: [{ text: 'received no messages for 5 s, so it stopped suspecting peers' }],
    });
  });
});
