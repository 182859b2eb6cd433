// Every zod schema has methods that write JSON Schema. The page calls none of them, but a bundler cannot remove methods.
import type { Plugin } from 'vite';

const JSON_SCHEMA_CODE = [
  /inst\._zod\.processJSONSchema = .+;/g,
  /(?:input|output): createStandardJSONSchemaMethod\(.+,/g,
  /return createToJSONSchemaMethod\(.+;/g,
];

export const zodWithoutJsonSchema: Plugin = {
  name: 'zod-without-json-schema',
  apply: 'build',
  transform: {
    filter: { id: /\/zod\/v4\/classic\/schemas\.js$/ },
    handler(source) {
      let code = source;
      for (const pattern of JSON_SCHEMA_CODE) {
        if (code.search(pattern) < 0)
          this.error(`This version of zod has no code like ${pattern}. Update the pattern.`);
        code = code.replaceAll(pattern, ''); // each match ends its line, so the source map stays valid
      }
      return { code, map: null };
    },
  },
};
