// Decides how a copied test loads the user's file, and which command can run it.
import { parseFile, tryParse } from '../../sandbox/modules/parse-source';

export interface TestedFile {
  /** Undefined if the source was pasted. */
  readonly fileName: string | undefined;
  readonly source: string;
  readonly imports?: Readonly<Record<string, string>> | undefined;
  /** True if the page has not seen the imported files, any of which may need tsx. */
  readonly hasUnknownImports?: boolean;
}

export interface TestSetup {
  /** The file to import: the user's, or else a likely name. */
  readonly importedName: string;
  readonly isCommonJs: boolean;
  /** The name under which to save the test. */
  readonly testName: string;
  readonly command: string;
}

/** A relative path or an alias, unless it names a JavaScript file in full. */
const NEEDS_RESOLVER = /^(\.(?!.*\.[cm]?js$)|@\/|~)/;

function loadsInNode(name: string, source: string): boolean {
  if (/\.([cm]?ts|[jt]sx)$/.test(name)) return false;
  if (name.endsWith('.json') || tryParse(source, 'commonjs') !== undefined) return true;

  const statements = tryParse(source, 'module')?.body;
  const paths = statements?.flatMap((node) => ('source' in node && node.source ? String(node.source.value) : []));
  return paths?.every((path) => !NEEDS_RESOLVER.test(path)) ?? false;
}

/** The extension that pasted code must have. A bare function is not a file yet, so it counts as JavaScript. */
function extensionOf(source: string): string {
  const forms = [source, `(${source.trimEnd().replace(/;$/, '')}\n)`];
  if (forms.some((form) => tryParse(form, 'commonjs') ?? tryParse(form, 'module'))) return 'js';

  const parsed = parseFile('', source);
  return 'code' in parsed && parsed.code.includes('React.createElement') ? 'tsx' : 'ts';
}

const TSX_TEST_EXTENSIONS: Readonly<Record<string, string>> = { '': 'js', m: 'mjs', c: 'cts' };

export function testSetupFor({ fileName, source, imports = {}, hasUnknownImports }: TestedFile): TestSetup {
  const importedName = fileName ?? `merge.${extensionOf(source)}`;
  const isCommonJs = /\bexports\b/.test(source) && tryParse(source, 'commonjs') !== undefined;

  const files = [[importedName, source] as const, ...Object.entries(imports)];
  const runner = !hasUnknownImports && files.every(([name, text]) => loadsInNode(name, text)) ? 'node' : 'npx tsx';

  // tsx finds a file's exports only from a test of the same module type. Without an m or c, package.json decides that.
  const [, stem = importedName, type = ''] = /^(.*)\.([cm]?)\w+$/.exec(importedName) ?? [];
  const extension = runner === 'node' ? 'mjs' : TSX_TEST_EXTENSIONS[type];
  const testName = `${stem.replace(/[^\w.-]/g, '-')}.test.${extension}`;
  return { importedName, isCommonJs, testName, command: `${runner} --test ${testName}` };
}
