import assert from 'node:assert/strict'
import { test } from 'vitest'
import { mayCalicoSelect } from '../../../server/src/cluster/calico-selector.ts'

const LABELS = new Map([
  ['app', 'ledger'],
  ['tier', 'data'],
])

const lookUp = (key: string) => (key === 'unknown' ? undefined : (LABELS.get(key) ?? null))

const MAY_SELECT = [
  ...['', 'all()', 'global()', "app == 'ledger'", 'app != "till"', "team != 'a'", 'has(app)', '!has(team)'],
  ...[
    "app in {'a', 'ledger'}",
    "team not in {'a'}",
    "app contains 'edg'",
    "app starts with 'led'",
    "app ends with 'ger'",
  ],
  ...["app == 'till' || tier == 'data'", "!(app == 'till' && tier == 'data')", "unknown == 'a'", "!(unknown == 'a')"],
  ...["app == 'till' ||", "app = 'till'", "(app == 'till'", "app == 'till' tier", 'app == till', "app == 'till"],
]

const SELECTS_OTHERS = [
  ...["app == 'till'", "team == ''", "app != 'ledger'", 'has(team)', '! has(app)', '!all()', 'app in {}'],
  ...["app not in {'ledger'}", "app starts with 'ger'", "unknown == 'a' && app == 'till'"],
  "(app == 'till' || tier == 'data') && has(team)",
]

test.each(MAY_SELECT)('%s may select the pod', selector => assert.equal(mayCalicoSelect(selector, lookUp), true))

test.each(SELECTS_OTHERS)('%s does not', selector => assert.equal(mayCalicoSelect(selector, lookUp), false))
