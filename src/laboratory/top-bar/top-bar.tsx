// The header: the cluster's mode with N, R and W, the view tabs, and the menus.

import { ChevronDown, PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { ToggleGroup } from 'radix-ui';
import { useShallow } from 'zustand/shallow';
import { parseStage, STAGE_NAMES, type Stage } from '#base/view-names.ts';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { Button } from '../components/button';
import { IconButton } from '../components/icon-button';
import { Logo } from '../components/logo';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { useProductList } from '../context/products';
import { useNarration } from '../context/use-narration';
import { GuaranteeSlot } from '../guarantees/guarantee-slot';
import type { ScreenSize } from '../screen/screen';
import { useScreen, useShows } from '../screen/use-screen';
import { SettingsChip } from '../settings/settings-chip';
import { openDialog, showTab, useUiStore } from '../state/ui-store';
import { HelpMenu } from './appearance-menu';
import type { ClusterMenuProps } from './cluster-menu-items';

const QuorumSteppers = prefetchedComponent(
  async () => (await import('../request-quorum/quorum-steppers')).QuorumSteppers,
);

const WhatIfButton = prefetchedComponent(async () => (await import('./what-if-button')).WhatIfButton);
const EndingSwitch = lazyComponent(async () => (await import('../what-if')).EndingSwitch);

export function TopBar({ screen }: { readonly screen: ScreenSize }) {
  const shows = useScreen(useShallow((each) => each.shows));
  const links = useProductList('topBarLinks');
  const isSimplified = !shows['secondary-controls'];
  const isPhone = screen === 'phone';
  const isDesk = screen === 'desk';

  return (
    <header
      className={`@container flex shrink-0 items-center gap-x-2 border-b border-line bg-bg px-3.5 max-sm:px-2 ${isDesk ? 'h-12' : 'flex-wrap'} ${shows['other-ending'] ? 'other-ending' : ''}`}
    >
      {shows['fold-button'] && <FoldButton />}
      <h1 className={isPhone && !isSimplified ? 'sr-only' : ''}>
        <Logo nameClass={isSimplified && !isDesk ? '' : '@max-[76rem]:sr-only'} />
      </h1>
      {/* A fixed width keeps the tabs in place when the steppers appear. */}
      <div
        className={`flex min-h-11 min-w-0 low:min-h-9 items-center gap-1 ${isDesk ? 'w-[min(38rem,37%)]' : 'flex-1'}`}
      >
        {shows['settings-chip'] && <SettingsChip hasSteppers={shows['quorum-steppers']} />}
        {shows['quorum-steppers'] && <QuorumSteppers />}
        {shows['what-if-button'] && <WhatIfButton hasName={!isPhone} />}
        {shows['top-bar-guarantees'] && <GuaranteeSlot />}
      </div>
      <div
        className={
          isDesk ? 'flex h-full flex-1' : 'order-last h-9 basis-full pointer-coarse:h-11 low:order-none low:basis-auto'
        }
      >
        {shows['view-tabs'] && <ViewTabs isPhone={isPhone} />}
      </div>
      {shows['ending-switch'] && <EndingSwitch />}
      <ClusterMenu compact={isPhone} hasPages={!shows['page-buttons']} />
      {shows['page-buttons'] && (
        <>
          {links.map(({ label, open }) => (
            <Button key={label} size="narrow" onClick={open}>
              {label}
            </Button>
          ))}
          <Button size="narrow" onClick={() => openDialog('share')}>
            Share
          </Button>
        </>
      )}
      {shows['help-menu'] && <HelpMenu />}
    </header>
  );
}

/** Lets a presenter give the side column's room to the stage. */
function FoldButton() {
  const isFolded = useUiStore((ui) => ui.isSideFolded);
  return (
    <IconButton
      small
      icon={isFolded ? PanelLeftOpen : PanelLeftClose}
      label={isFolded ? 'Show the side column' : 'Hide the side column'}
      className="-ml-1.5"
      onClick={() => useUiStore.setState({ isSideFolded: !isFolded })}
    />
  );
}

const TAB_CLASS =
  'border-y-2 border-transparent px-2.5 text-ink-2 -outline-offset-2 hover:text-ink data-[state=on]:border-b-accent data-[state=on]:text-accent max-sm:grow max-sm:px-0.5 max-sm:text-xs sm:@max-[88rem]:px-1.5 low:px-1.5';

/** A phone's row has room for this many views. With more, the last ones move into a menu. */
const MAX_PHONE_VIEWS = 6;
const PHONE_VIEWS_BEFORE_MENU = 4;

/** A phone also has a tab for the side column, which it shows in place of the stage. */
function ViewTabs({ isPhone }: { readonly isPhone: boolean }) {
  const hasStory = useShows('story-tab');
  const showsStory = useUiStore((ui) => hasStory && ui.phoneTab !== 'ring');
  const shown = useNarration(({ stage }) => (showsStory ? 'story' : stage));
  const stages = useScreen((screen) => screen.stages);
  const { choose } = useUiStore.getState();
  const show = (name: string) => {
    const stage = parseStage(name);
    if (stage !== undefined) showTab(stage);
    else if (name === 'story') choose({ phoneTab: 'client' });
  };

  const folded = isPhone && stages.length > MAX_PHONE_VIEWS ? stages.slice(PHONE_VIEWS_BEFORE_MENU) : [];
  return (
    <ToggleGroup.Root
      type="single"
      aria-label="View"
      value={shown}
      onValueChange={show}
      className="flex h-full justify-center font-medium"
    >
      {stages
        .filter((stage) => !folded.includes(stage))
        .map((stage) => (
          <ToggleGroup.Item key={stage} value={stage} className={TAB_CLASS}>
            {STAGE_NAMES[stage]}
          </ToggleGroup.Item>
        ))}
      {folded.length > 0 && <MoreViews stages={folded} shown={folded.find((stage) => stage === shown)} />}
      {hasStory && (
        <ToggleGroup.Item value="story" className={TAB_CLASS}>
          Story
        </ToggleGroup.Item>
      )}
    </ToggleGroup.Root>
  );
}

function MoreViews({ stages, shown }: { readonly stages: readonly Stage[]; readonly shown: Stage | undefined }) {
  const name = shown && STAGE_NAMES[shown];
  const trigger = (
    <button
      type="button"
      aria-label={name ? `More views: ${name}` : 'More views'}
      data-state={shown && 'on'}
      className={`${TAB_CLASS} flex items-center justify-center`}
    >
      {name ?? 'More'}
      <ChevronDown aria-hidden size="0.875rem" />
    </button>
  );
  return (
    <Menu trigger={trigger}>
      {stages.map((stage) => (
        <MenuItem key={stage} checked={stage === shown} onSelect={() => showTab(stage)}>
          {STAGE_NAMES[stage]}
        </MenuItem>
      ))}
    </Menu>
  );
}

const ClusterMenuItems = prefetchedComponent(async () => (await import('./cluster-menu-items')).ClusterMenuItems);

/** The Cluster menu's button. Its items load after the first paint. */
function ClusterMenu({ compact, hasPages }: ClusterMenuProps) {
  const trigger = (
    <Button className={compact ? 'max-sm:px-1.5! max-sm:text-xs max-sm:tracking-tight' : ''}>
      Cluster {!compact && <ChevronDown aria-hidden size="0.875rem" />}
    </Button>
  );

  return (
    <Menu trigger={trigger}>
      <ClusterMenuItems compact={compact} hasPages={hasPages} />
    </Menu>
  );
}
