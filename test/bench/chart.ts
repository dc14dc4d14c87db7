/** Measures keystrokes in a chart with two subcharts. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { chart } from './chart-files.ts'
import { SERVERS, toggle } from './keystrokes.ts'
import { median } from './median.ts'
import { startServer } from './server.ts'

interface ChartEdit {
  file: string
  from: string
  to: string
}

const EDITS: readonly ChartEdit[] = [
  { file: 'templates/networkpolicy.yaml', from: '- Ingress', to: '- Egress' },
  { file: 'values.yaml', from: 'true', to: 'false' },
]

export async function chartFigures() {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  try {
    for (const [top, name] of Object.entries({ '.': 'blog', 'charts/db': 'db', 'charts/cache': 'cache' }))
      for (const [path, text] of Object.entries(chart(name))) {
        mkdirSync(join(folder, top, path, '..'), { recursive: true })
        writeFileSync(join(folder, top, path), text)
      }
    const rows = []
    // The first release is named like the chart. The second one has to be found from the names.
    for (const request of ['blog-blog -> blog-db 3306', 'news/my-blog -> news/my-db 3306'])
      for (const edit of EDITS) rows.push(await measureChart(folder, edit, request))
    return rows
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The medians of the last 20 of 40 keystrokes. */
async function measureChart(folder: string, { file, from, to }: ChartEdit, request: string) {
  const [uri, text] = [pathToFileURL(join(folder, file)).href, readFileSync(join(folder, file), 'utf8')]
  const server = await startServer(SERVERS.whichrule, folder)
  const open = await server.open(uri, text)
  const [answers, problems]: [number[], number[]] = [[], []]
  for (let i = 0; i < 40; i++) {
    const { edit } = toggle(text, from, to, i % 2 === 1)
    const { cpu, result } = await server.answer(uri, edit, 'whichrule/explain', { textDocument: { uri }, request })
    assert.match(JSON.stringify(result), /"verdict":"(?:Allowed|Denied)/)
    answers.push(cpu)
  }
  for (let i = 0; i < 40; i++) {
    const { edit, after } = toggle(text, from, to, i % 2 === 1)
    problems.push(await server.edit(uri, edit, after))
  }
  const peak = server.peak().toFixed()
  await server.stop()
  const [answer, check] = [answers, problems].map(all => median(all.slice(20)).toFixed(1))
  return {
    'edited file': file,
    request,
    open: open.toFixed(),
    'first answer': answers[0]?.toFixed(),
    answer,
    problems: check,
    'peak memory': peak,
  }
}
