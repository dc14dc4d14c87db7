/**
 * Runs Whichrule on the public repositories of list.yaml: `npm run test:repositories -- [--base REF] [WORD…]`. Prints a
 * report, and exits with 1 if a repository has a failure. Differences from the base are not failures.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { cache } from '../../scripts/paths.ts'
import { NEWEST } from '../../server/src/kubernetes/version.ts'
import { findSurprises } from '../cluster/differences.ts'
import { compareHolders } from '../support/agreement/holders.ts'
import { openFolder } from '../support/agreement/open-folder.ts'
import { chooseQuestions } from '../support/agreement/rbac-questions.ts'
import { compareBuilds } from './builds.ts'
import { buildBase, type Checkout, checkOut } from './checkout.ts'
import { runCommands } from './commands.ts'
import { compareConnections } from './connections.ts'
import { checkFiles } from './files.ts'
import { nameOf, type Repository, selectRepositories } from './list.ts'
import { formatReport, type Result } from './report.ts'
import { findVanishedHolders } from './vanished-holders.ts'

const { values, positionals } = parseArgs({ options: { base: { type: 'string' } }, allowPositionals: true })
const repositories = selectRepositories(positionals)

const temporary = mkdtempSync(join(tmpdir(), 'whichrule-repositories-'))
process.on('exit', () => rmSync(temporary, { recursive: true, force: true }))
// The developer's own downloads would change the answers.
process.env.WHICHRULE_CACHE = join(temporary, 'downloads')

const base = values.base === undefined ? undefined : await buildBase(values.base, join(temporary, 'base'))

const results: Result[] = []
for (const repository of repositories) {
  console.error(`${results.length + 1}/${repositories.length} ${nameOf(repository)}`)
  results.push(await testRepository(repository))
}
console.log(formatReport(results, values.base))
process.exitCode = results.some(({ failures }) => failures.length > 0) ? 1 : 0

/** Runs all checks. An exception, such as for a repository that no longer exists, only ends the checks of this repository. */
async function testRepository(repository: Repository): Promise<Result> {
  const name = nameOf(repository)
  let result: Result = { name, failures: [], changes: [], slowdowns: [], vanished: [] }
  try {
    const checkout = await checkOut(repository.url, repository.commit, join(cache, 'repositories', name))
    result = { ...result, ...runCommands(repository, checkout.folder, base) }
    if (base !== undefined) result = { ...result, vanished: findVanishedHolders(checkout.folder, base) }
    const { failures, counts } = await testEngine(repository, checkout)
    return { ...result, counts, failures: [...result.failures, ...failures] }
  } catch (error) {
    return { ...result, failures: [...result.failures, String(error instanceof Error ? error.stack : error)] }
  }
}

/** Runs the checks that call the engine in this process. */
async function testEngine(repository: Repository, checkout: Checkout): Promise<Pick<Result, 'failures' | 'counts'>> {
  const files = checkFiles(checkout)
  const builds = await compareBuilds(checkout)
  const connections = repository.connections ? compareConnections(checkout, repository.connections) : undefined
  const differences = [...builds.differences, ...(connections?.differences ?? [])]
  const folder = await openFolder(checkout.folder)
  const holders = folder && compareHolders(folder, chooseQuestions(folder, 2))
  const failures = [
    ...files.failures,
    ...(holders?.violations ?? []),
    ...findSurprises(differences, repository.knownDifferences ?? [], NEWEST),
  ]
  if (builds.exact === 0 && builds.total + builds.skipped > 0)
    failures.push('The repository has kustomizations or charts, but no object was compared in every field.')
  const counts = {
    files: files.total,
    objects: builds.total,
    exactObjects: builds.exact,
    skippedBuilds: builds.skipped,
    connections: connections?.total ?? 0,
    listedVerdicts: holders?.total ?? 0,
  }
  return { failures, counts }
}
