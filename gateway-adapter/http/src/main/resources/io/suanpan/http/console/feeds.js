// The feeds beside the nodes, for the question "Does it keep up?".
import { duration, t } from './text.js';

/** As in the alert SuanpanFeedBehind. */
const LATE_S = 60;

/** @typedef {{name: string, labels: Record<string, string>, value: number}} Series */
/** @typedef {{metrics: {series: Series[], get: (name: string, label: string) => number | undefined}}} Member */

/**
 * One fact for each feed of the node, or of any member.
 * @type {(node: Member & {members?: Member[]}) => (string | false)[][]}
 */
export function feedFacts(node) {
  return (node.members || [node]).flatMap(({ metrics }) => metrics.series
    .filter(({ name }) => name === 'suanpan_feed_lag_seconds').map(({ labels: { feed }, value }) => {
      const name = t('Feed {0}', feed);
      if (metrics.get('suanpan_feed_journal_missing', feed)) return [name, t('journal missing'), 'bad'];
      return [name, t('{0} behind', duration(value)), value > LATE_S && 'warn'];
    }));
}
