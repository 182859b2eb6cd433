import { expect, it } from 'vitest';
import { withBackRoute } from '#laboratory/state/routes.ts';
import { CHAPTER_NAMES } from '../../content/lessons/chapter-names';
import { parseBackRoute, parseLinkRoute, parsePageRoute } from './routes';

it.each([
  ['#lesson=read-repair', { name: 'read-repair', step: undefined }],
  ['#lesson=read-repair/3', { name: 'read-repair', step: 2 }],
  ['#lesson=two-of-three', { name: 'cap-theorem', step: undefined }],
  ['#chapter=5/3', { name: CHAPTER_NAMES[4], step: 2 }],
  ['#chapter=99', { name: 'chapter 99', step: undefined }],
])('%s names its lesson and step', (hash, lesson) => {
  expect(parseLinkRoute(hash)).toEqual({ is: 'lesson', lesson });
});

it('a handout keeps the former name of its lesson', () => {
  expect(parsePageRoute('#handout=two-of-three')).toEqual({ is: 'handout', lesson: 'cap-theorem' });
});

it('a lesson returns only to a problem, an assignment or another lesson', () => {
  const backFrom = (hash: string) => parseBackRoute(withBackRoute('#own-lesson=1abc', hash));

  expect(backFrom('#problem=quorum&seed=3')).toEqual({ hash: '#problem=quorum&seed=3', to: 'problem' });
  expect(backFrom('#assignment/a1')).toEqual({ hash: '#assignment/a1', to: 'assignment' });
  expect(backFrom('#grade')).toBeUndefined();
  expect(parseBackRoute('#own-lesson=1abc')).toBeUndefined();
});
