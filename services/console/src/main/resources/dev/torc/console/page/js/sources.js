// How far the cache has heard its sources of changes: databases and other regions.

import {duration, h} from './dom.js';

/** A source is usually a fraction of a second behind. */
const BEHIND_MS = 5000;

const REMEDIES = {database: 'Look at torc follow and its log.', region: 'Look at the relays and at Kafka.'};

/** While a restore runs, its marks say that no source counts as heard. */
const isRestore = source => source.kind === 'restore';

const isWell = source => !isRestore(source) && source.behindMs < BEHIND_MS && !source.unknownAt.length;

const changes = source => source.kind === 'database' ? 'commits' : 'changes';

/** A line for each source that keeps up. Its figure is rounded up, so that it never promises too much. */
export function sourceFigures(state) {
  return state.sources.filter(isWell).map(source => h('div', {},
      h('strong', {}, `${source.kind} ${source.name}: `),
      `all ${changes(source)} older than ${Math.max(1, Math.ceil(source.behindMs / 100)) / 10} s are applied`));
}

/** A warning for each source that does not keep up. */
export function sourceNotices(state) {
  if (state.sources.some(isRestore)) {
    return [notice('A restore is writing stale values. ', 'Staleness is unbounded until it finishes.')];
  }
  return state.sources.filter(source => !isWell(source)).map(source => notice(
      `${source.kind} ${source.name} ${source.behindMs < BEHIND_MS ? 'may be' : 'is'} behind. `,
      source.unknownAt.length
          ? `There is no watermark from ${source.unknownAt.join(', ')}, so values may be stale. `
          : `Its ${changes(source)} of the last ${duration(source.behindMs / 1000)} may be missing, so values may be stale. `,
      REMEDIES[source.kind]));
}

function notice(headline, ...text) {
  return h('div', {class: 'notice bad'}, h('div', {}, h('strong', {}, headline), ...text));
}
