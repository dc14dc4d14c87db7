import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

/** Lists the major versions of Node in a workflow's containers, matrices and setup steps. */
const listNodeVersions = (workflow: string): number[] =>
  Array.from(read(`.github/workflows/${workflow}`).matchAll(/\bnode(?:-version)?: ?\^?(\d+)/g), ([, major]) =>
    Number(major),
  )

test('one job tests the oldest Node that the package supports, and all others use a newer one', () => {
  const oldest = Number.parseInt(JSON.parse(read('server/package.json')).engines.node.replace('>=', ''), 10)
  const jobs = readdirSync(`${root}/.github/workflows`).flatMap(workflow =>
    listNodeVersions(workflow).map(node => ({ workflow, node })),
  )
  expect(jobs.filter(({ node }) => node <= oldest)).toEqual([{ workflow: 'test.yml', node: oldest }])
})
