import { describe, expect, it } from 'vitest';
import { embedCode } from './embed-form';

const link = 'https://example.org/course/ringside/?from=mail#exercise=two-truths&hide=hints';

describe('embed code', () => {
  it('keeps the link’s base path and fragment, and replaces its query string', () => {
    expect(embedCode({ link, title: 'Siblings', theme: 'dark' })).toContain(
      'src="https://example.org/course/ringside/?embed&amp;theme=dark#exercise=two-truths&amp;hide=hints"',
    );
  });

  it('escapes markup in the title', () => {
    expect(embedCode({ link, title: '"><b>A & B', theme: 'system' })).toContain(
      'title="Ringside: &quot;&gt;&lt;b&gt;A &amp; B"',
    );
  });
});
