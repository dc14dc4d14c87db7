/** The links to the site, which only the build of a release has. */
import { readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { root } from '../../../scripts/paths.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const SITE = 'https://site.example/whichrule/'

const ADMIN_BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: admins }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: alice }]
`

test.each([
  ['--help', `Documentation: ${SITE}\n`],
  ['check new --format sarif', `"informationUri": "${SITE}"`],
  ['check new --format sarif', `"helpUri": "${SITE}rules/audit/unreachable-rule.html"`],
  ['diff new --baseline old --fail-on danger', `(${SITE}ci.html)`],
])('only in a release, whichrule %s prints %j', async (command, link) => {
  const folder = folderWith({
    'old/binding.yaml': ADMIN_BINDING.replace('cluster-admin', 'view'),
    'new/binding.yaml': ADMIN_BINDING,
  })
  expect((await runIn(folder, command.split(' '))).stdout).not.toMatch(/undefined|helpUri|informationUri|ci\.html/)
  vi.stubEnv('WHICHRULE_SITE', SITE)
  expect((await runIn(folder, command.split(' '))).stdout).toContain(link)
})

test("the release workflow builds and packages with the repository's address", () => {
  const workflow = parse(readFileSync(`${root}/.github/workflows/release.yml`, 'utf8'))
  const steps: { run?: string; env?: Record<string, string> }[] = workflow.jobs.build.steps
  const commands = steps.filter(({ env }) => env?.WHICHRULE_REPOSITORY).map(({ run }) => run)
  expect(commands).toEqual(expect.arrayContaining(['npm run build', 'npm run package']))
})
