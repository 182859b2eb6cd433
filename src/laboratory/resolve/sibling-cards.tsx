// The siblings in the resolve dialog, side by side after their common ancestor. The user can keep one or edit it.
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { Button } from '../components/button';
import { ScrollRegion } from '../components/scroll-region';
import { toValueInput } from '../format/values';
import { VERSION_LOOK, versionVariables } from '../format/version-colours';
import { fieldLister, type ListedFields, spacedJson } from './sibling-fields';
import { changesText, type Sibling } from './sibling-text';

interface SiblingCardsProps {
  readonly siblings: readonly Sibling[];
  /** The siblings' common ancestor, if known. */
  readonly base: PlainValue | undefined;
  /** Says which changes a put of this value would drop. */
  readonly dropsOf: (value: PlainValue) => string | undefined;
  readonly disabled: boolean;
  readonly onKeep: (value: PlainValue) => void;
  readonly onEdit: (value: PlainValue) => void;
}

const CARD = 'flex min-w-0 flex-col gap-[0.2em] rounded-lg border px-[0.55em] py-[0.35em]';
const NOTE = 'text-[max(0.75rem,0.65em)] leading-tight font-normal text-ink-2';

export function SiblingCards({ siblings, base, dropsOf, disabled, onKeep, onEdit }: SiblingCardsProps) {
  const values = siblings.flatMap(({ value }) => (value === undefined ? [] : [value]));
  const fieldsOf = fieldLister(base, values);

  return (
    <div className="flex gap-[0.5em] text-[clamp(0.875rem,min(1.75vw,3.6dvh),1.75rem)] leading-tight max-sm:flex-col">
      {base !== undefined && (
        <div style={versionVariables(undefined)} className={`${CARD} border-line sm:w-[32%] low:w-[27%]!`}>
          <p className="font-semibold text-ink-2">Common ancestor</p>
          <CardValue value={base} fields={fieldsOf(base)} name="the common ancestor" />
        </div>
      )}
      <ul className="grid min-w-0 flex-1 grid-cols-[repeat(auto-fit,minmax(min(100%,10.5em),1fr))] gap-[0.5em]">
        {siblings.map(({ id, label, colour, origin, value }, index) => {
          const name = `sibling ${index + 1}`;
          const fields = value === undefined ? undefined : fieldsOf(value);
          const changes = value === undefined || fields !== undefined ? undefined : changesText(base, value);
          const drops = value === undefined ? undefined : dropsOf(value);

          return (
            <li key={id} style={versionVariables(colour)} className={`${CARD} ${VERSION_LOOK}`}>
              <p className="font-bold text-(--version)">{label ?? name}</p>
              {value === undefined ? <p>✝ deleted</p> : <CardValue {...{ value, fields, name }} />}
              {changes !== undefined && <p className="break-words text-ink-2">{changes}</p>}
              {origin !== undefined && <p className={`break-words ${NOTE}`}>{origin}</p>}
              {value !== undefined && (
                <div className="mt-auto flex flex-wrap items-center gap-x-1 gap-y-[0.2em] pt-[0.1em]">
                  {drops !== undefined && (
                    <p id={`drops-${index}`} className="w-full font-semibold break-words text-bad">
                      <span className="font-normal">Keeping it</span> {drops}
                    </p>
                  )}
                  <Button
                    disabled={disabled}
                    aria-label={`Keep this: ${name}`}
                    aria-describedby={drops && `drops-${index}`}
                    className="text-[max(0.875rem,0.75em)]"
                    onClick={() => onKeep(value)}
                  >
                    Keep this
                  </Button>
                  <Button
                    look="quiet"
                    size="narrow"
                    aria-label={`Edit ${name}`}
                    className="text-[max(0.875rem,0.75em)]"
                    onClick={() => onEdit(value)}
                  >
                    Edit
                  </Button>
                </div>
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

interface CardValueProps {
  readonly value: PlainValue;
  readonly fields: ListedFields | undefined;
  readonly name: string;
}

/** An object has one field on each line. Lines break between words, so that a number stays whole. */
function CardValue({ value, fields, name }: CardValueProps) {
  const { text, type } = toValueInput(value);

  return (
    <ScrollRegion label={`Value of ${name}`} className="-mx-[0.25em] max-h-[9em] overflow-y-auto">
      {fields === undefined ? (
        <p translate="no" title={type} className="px-[0.25em] font-semibold break-words text-(--version)">
          {type === 'json' ? spacedJson(value) : text}
        </p>
      ) : (
        fields.rows.map((row) => (
          <p
            key={row.name}
            translate="no"
            data-changed={row.isChanged ? '' : undefined}
            className="rounded px-[0.25em] break-words text-ink-2 data-changed:bg-(--version) data-changed:font-bold data-changed:text-panel forced-colors:data-changed:underline"
          >
            {row.name}: {row.text}
          </p>
        ))
      )}
      {fields !== undefined && fields.unlisted > 0 && (
        <p className="px-[0.25em] text-ink-2">+{fields.unlisted} unchanged</p>
      )}
    </ScrollRegion>
  );
}
