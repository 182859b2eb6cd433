// The reason why a remedy helps, with a link that opens its rule in docs/semantics.md. The manual has no public address.
import { sentence } from '#simulator/analysis/remedies/findings.ts';
import type { Rule } from '#simulator/analysis/remedies/remedy.ts';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { ManualSection } from '../components/manual-section';
import { Popover } from '../components/popover';

export function RuleText({ rule: { reason, section } }: { readonly rule: Rule }) {
  return (
    <>
      <GlossaryText text={sentence(reason)} skipTabStops />{' '}
      <Popover
        label="The rule and its conditions"
        className="max-h-(--radix-popover-content-available-height) w-160 max-w-[calc(100vw-1rem)] overflow-y-auto p-3 text-sm text-ink"
        trigger={
          <Button look="link" data-controls="">
            Rule
          </Button>
        }
      >
        {() => <ManualSection page="semantics" anchor={section} />}
      </Popover>
    </>
  );
}
