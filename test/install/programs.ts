import { existsSync, mkdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { command } from '../../scripts/install/command.ts'
import { exclusively } from '../../scripts/install/exclusive.ts'
import { executablesNamed, pathFolders } from '../../scripts/install/executables.ts'
import { BROWSER_NAMES, listBrowserFolders } from './browser-folders.ts'

/** Programs that are not on npm: the names they may have, and the Debian package of each. */
const programs = {
  chromium: {
    names: BROWSER_NAMES,
    debian: ['chromium-headless-shell', 'fonts-dejavu-core'],
  },
  emacs: { names: ['emacs'], debian: ['emacs-nox'] },
  imagemagick: { names: ['magick', 'convert'], debian: ['imagemagick'] },
  'pre-commit': { names: ['pre-commit'], debian: ['pre-commit'] },
  neovim: { names: ['nvim'], debian: ['neovim'] },
  ps: { names: ['ps'], debian: ['procps'] },
  ripgrep: { names: ['rg'], debian: ['ripgrep'] },
} as const

export type Program = keyof typeof programs

/**
 * Paths of the programs, those on PATH first. As root on Debian the missing ones are installed; elsewhere they are
 * named. Without fonts Chromium draws empty boxes, which is why a font comes with it.
 */
export async function findPrograms<P extends Program>(wanted: readonly P[]): Promise<Record<P, string>> {
  const missing = () => wanted.filter(program => !locate(program))
  if (missing().length > 0)
    await installPackages(
      () => missing().flatMap(program => programs[program].debian),
      missing().map(describe).join(' and '),
    )
  if (missing().length > 0) throw new Error(`installed, and not on PATH: ${missing().join(' and ')}`)
  return Object.fromEntries(wanted.map(program => [program, locate(program)])) as Record<P, string>
}

/**
 * Installs Debian packages, which are asked for again when it is this process's turn: another one may have brought
 * them. `what` they bring is named where they cannot be installed.
 */
export async function installPackages(missing: () => readonly string[], what: string): Promise<void> {
  const aptLine = `apt-get install --no-install-recommends ${missing().join(' ')}`
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version'))
    throw new Error(`Install ${what}. On Debian: sudo ${aptLine}`)
  await exclusively(lock(), async () => {
    const packages = missing()
    if (packages.length === 0) return
    // Written directly, because Vitest may hold back the output of `console`.
    process.stderr.write(`The tests need ${what}. Running as root: ${aptLine}\n`)
    const env = { DEBIAN_FRONTEND: 'noninteractive' }
    // Another apt may be at work on this machine.
    const patient = ['-qq', '-o', 'DPkg::Lock::Timeout=300']
    await command('apt-get', [...patient, 'update'], { env })
    await command('apt-get', [...patient, 'install', '-y', '--no-install-recommends', ...packages], { env })
  })
}

const describe = (program: Program): string => (program === 'chromium' ? 'Chrome, Edge or Chromium' : program)

function lock(): string {
  const folder = join(tmpdir(), 'whichrule-tests')
  mkdirSync(folder, { recursive: true })
  return join(folder, 'installing')
}

function locate(program: Program): string | undefined {
  const installed = program === 'chromium' ? listBrowserFolders(process) : []
  return executablesNamed(programs[program].names, [...pathFolders(), ...installed])[0]
}
