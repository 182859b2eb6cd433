// Who is signed in when a browser first opens the enrolments of an earlier release.
import { expect, it } from 'vitest';
import { type Enrolment, signInOfEarlierRelease } from './enrolments';

function enrolment(assignment: string, name: string, id: string, isCorrected = false): Enrolment {
  const student = { name, id };
  return { id: assignment, title: '', link: '', lessons: [], savedHashes: [], student, owner: id, isCorrected };
}

it.each<[string, Enrolment[], string[], string[][]]>([
  ['a corrected id', [enrolment('x', 'Ann', 'a1', true), enrolment('x', 'Ann', 'a2')], [], [['a1', 'a2']]],
  ['two courses', [enrolment('x', 'Ann', 'a2'), enrolment('y', 'Ann', 'a1')], ['a1', 'a2'], [['a1', 'a2']]],
  ['namesakes who switched', [enrolment('x', 'Ann', 'a2'), enrolment('y', 'Ann', 'a1')], ['a1'], []],
  ['two students', [enrolment('x', 'Bob', 'a2'), enrolment('y', 'Ann', 'a1')], ['a1', 'a2'], []],
])('the latest student is signed in after %s', (_, enrolments, heirs, persons) => {
  const signIn = signInOfEarlierRelease({ enrolments, heirs });
  expect([signIn.owner, signIn.persons.map((owners) => owners.toSorted())]).toEqual(['a2', persons]);
});
