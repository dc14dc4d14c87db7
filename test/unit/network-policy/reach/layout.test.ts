import assert from 'node:assert/strict'
import fc from 'fast-check'
import { it } from 'vitest'
import { layOutDiagram } from '../../../../server/src/output/connections/svg/layout.ts'

const ROWS = 6
const row = fc.nat(ROWS - 1)
const arrow = fc
  .record({ sources: fc.uniqueArray(row, { minLength: 1, maxLength: 2 }), target: row, label: fc.constant(['TCP 80']) })
  .filter(({ sources, target }) => !sources.includes(target))

it('lines of different sources never meet in a lane, where they would show a connection that is not allowed', () => {
  const texts = Array.from({ length: ROWS }, () => ['web'])
  fc.assert(
    fc.property(fc.array(arrow), arrows => {
      const spans = layOutDiagram(texts, arrows).arrows.map(({ lane, routes }, i) => {
        const heights = routes.flat().map(({ y }) => y)
        return { lane, sources: `${arrows[i]?.sources}`, top: Math.min(...heights), bottom: Math.max(...heights) }
      })
      for (const a of spans)
        for (const b of spans)
          assert(a.lane !== b.lane || a.sources === b.sources || a.bottom < b.top || b.bottom < a.top)
    }),
  )
})
