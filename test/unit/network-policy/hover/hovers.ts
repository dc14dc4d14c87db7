import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { hoverAt } from '../../../../server/src/features/editor/hover.ts'
import type { YamlStream } from '../../../../server/src/yaml/document.ts'
import { parseStream } from '../../../../server/src/yaml/parse/stream.ts'
import { textIn } from '../../../support/ranges.ts'
import { snapshotOf } from '../../../support/snapshot.ts'
import { cursorIn } from '../../editing/cursor.ts'

export interface Case {
  it: string
  text: string
  /** Other files of the workspace. If omitted, the policy is analyzed alone. */
  files?: readonly string[]
  /** The text that the hover is about. */
  on: string
  says: readonly string[]
  never?: readonly string[]
}

/** A hover for each case. */
export function testHovers(title: string, cases: readonly Case[]): void {
  describe(title, () => {
    for (const { it: title, text: marked, files, on, says, never = [] } of cases) {
      it(title, () => {
        const { text, position } = cursorIn(marked)
        const streams = [text, ...(files ?? [])].map(text => parseStream(text))
        const [stream = parseStream('')] = streams
        const hover = runSync(hoverAt(uriOf(0), stream, position, files && { snapshot: deployedFor(streams) }))
        assert.equal(hover && textIn(text, hover.range), on)
        const markdown = hover?.markdown ?? ''
        for (const part of says) assert.ok(markdown.includes(part), `${part}\nis not in\n${markdown}`)
        for (const part of never) assert.ok(!markdown.includes(part), `${part}\nis in\n${markdown}`)
      })
    }
  })
}

const uriOf = (i: number): string => `file:///${i}.yaml`

const deployedFor = (streams: readonly YamlStream[]) =>
  snapshotOf(streams.flatMap(({ documents }, i) => documents.map(document => ({ uri: uriOf(i), document }))))
