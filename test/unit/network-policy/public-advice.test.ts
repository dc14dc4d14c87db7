import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { groupBy } from '../../../server/src/base/group-by.ts'
import { check } from '../../../server/src/index.ts'
import { findOutsideData } from '../../support/outside-data.ts'

/**
 * The expected warnings for the public manifests, each verified by hand. Counts of lower severities are allowed to
 * change.
 */
const WARNINGS = {
  'netpol/dns-blocked': 2,
  'netpol/empty-list': 1,
  'netpol/implied-ingress-isolation': 1,
  'netpol/wrong-port': 1,
}

/** "OWNER__REPOSITORY__FOLDER__FILE": those of one folder are in the same cluster. */
const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('__'))

const corpus = findOutsideData('corpus/netpol/', 'advice on public network policies')
if (corpus) {
  describe('advice on public network policies', () => {
    it('warns of nothing that is right', () => {
      const folders = groupBy(readdirSync(corpus), folderOf)
      const problems = [...folders.values()].flatMap(files =>
        check(files.map(uri => ({ uri, text: readFileSync(new URL(uri, corpus), 'utf8') }))),
      )
      const grave = problems.filter(
        ({ rule, severity }) => rule.startsWith('netpol/') && severity !== 'information' && severity !== 'hint',
      )
      const counts: Record<string, number> = {}
      for (const { rule } of grave) counts[rule] = (counts[rule] ?? 0) + 1
      assert.deepEqual(counts, WARNINGS)
    })
  })
}
