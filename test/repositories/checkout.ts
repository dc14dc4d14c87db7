/** Gets the files of a commit with Git: a listed repository, or an earlier version of Whichrule. */
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { command, npm } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'

export interface Checkout {
  readonly folder: string
  /** The paths of the regular files, relative to the folder. */
  readonly paths: readonly string[]
}

/** The developer's settings, such as line endings or Git LFS, must not change the files. */
export const WITHOUT_GIT_SETTINGS = { GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' }

/** Makes `folder` a clean work tree at the commit. Fetches the commit and its parent, unless the folder already has them. */
export async function checkOut(url: string, commit: string, folder: string): Promise<Checkout> {
  const git = (...args: string[]) => command('git', args, { cwd: folder, env: WITHOUT_GIT_SETTINGS })
  mkdirSync(folder, { recursive: true })
  await git('init', '--quiet')
  await git('cat-file', '-e', `${commit}^`).catch(() => fetchCommit(url, commit, folder))
  await git('checkout', '--quiet', '--force', '--detach', commit)
  await git('clean', '--quiet', '-ffdx')
  const entries = (await git('ls-files', '--stage', '-z')).split('\0')
  return { folder, paths: entries.flatMap(entry => /^100.*?\t(.*)/s.exec(entry)?.[1] ?? []) }
}

/** Uses the developer's settings, such as a proxy or `insteadOf`. Without a prompt, a deleted repository fails at once. */
const fetchCommit = (url: string, commit: string, cwd: string): Promise<string> =>
  command('git', ['fetch', '--quiet', '--no-tags', '--depth=2', url, commit], {
    cwd,
    env: { GIT_TERMINAL_PROMPT: '0' },
  })

/** Builds another commit of Whichrule in `folder`, and returns that folder. It shares the installed packages if it has the same lock file. */
export async function buildBase(ref: string, folder: string): Promise<string> {
  const commit = await command('git', ['rev-parse', '--verify', `${ref}^{commit}`], { cwd: root })
  await checkOut(root, commit.trim(), folder)
  const readLockFile = (project: string) => readFileSync(join(project, 'package-lock.json'), 'utf8')
  if (readLockFile(folder) === readLockFile(root)) symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
  else await npm(['ci', '--no-audit', '--no-fund'], { cwd: folder })
  await npm(['run', 'build'], { cwd: folder })
  return folder
}

export const readFile = ({ folder }: Checkout, uri: string) => ({ uri, text: readFileSync(join(folder, uri), 'utf8') })
