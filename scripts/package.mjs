/** Packages the built extension, the npm package and their source maps. With the name of a .vsix file, only the extension. */
import { execSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, posix, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipSync } from 'fflate'
import { repositoryAddress as address, siteAddress } from './addresses.mjs'
import { writePublicTypes } from './public-types.mjs'
import { root } from './setup.mjs'

const { name, version } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'))

/** Adds the repository to the package.json in a folder. npm's trusted publishing rejects a package without it. */
function addRepository(folder) {
  if (!address) return
  const file = join(folder, 'package.json')
  const manifest = JSON.parse(readFileSync(file, 'utf8'))
  manifest.repository = { type: 'git', url: `git+${address}.git` }
  manifest.bugs = { url: `${address}/issues` }
  manifest.homepage = siteAddress
  writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`)
}

/** These fields are for an installation from a Git URL. vsce rejects `files` next to .vscodeignore. */
function removeNpmFields(folder) {
  const file = join(folder, 'package.json')
  const { bin, exports, files, ...manifest } = JSON.parse(readFileSync(file, 'utf8'))
  writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`)
}

/** Adds a link to the site before a README's first section, or at its end if it has no sections. */
function withSiteLink(page) {
  if (!siteAddress) return page
  return page.replace(
    /\n(?=## )|$/,
    `\nRead the [documentation](${siteAddress}), or try Whichrule in the playground there.\n$&`,
  )
}

/** On an extension's page, VS Code only loads pictures by https. It removes the address of a packed file, and data URLs. */
const withoutLocalLinks = page => page.replace(/^!\[.*\n+/gm, '').replace(/\[([^\]]*)\]\((?!https:)[^)]*\)/g, '$1')

/** Only a release is published to npm. For any other build, the name could install someone else's package. */
const INSTALL_ADVICE = address
  ? `To install the \`whichrule\` command, run \`npm install --global ${name}\`.`
  : `To install the \`whichrule\` command, run \`npm install --global ./${name}-${version}.tgz\`. \`npm run package\` creates that file in a clone.`

/** Adds the advice before a README's first code block. */
const withInstallAdvice = page => page.replace(/^```/m, `${INSTALL_ADVICE}\n\n$&`)

const FIRST_STEPS = `## Try it

Run **Whichrule: Open Walkthrough** to try each step with an example. For your own files, open their folder.

The extension needs nothing else. ${INSTALL_ADVICE}

`

/** The README says how to build Whichrule, which the reader of the extension's page does not need. */
const withFirstSteps = page => page.replace(/^## Try it\n.*?(?=^## )/ms, FIRST_STEPS)

/**
 * Writes the .vsix and returns its path. Marketplaces need absolute links in README, which a release gets from the
 * address of its repository.
 */
export function packageExtension(file = `${root}${name}-${version}.vsix`) {
  const links = address
    ? ['--baseContentUrl', `${address}/blob/v${version}`, '--baseImagesUrl', `${address}/raw/v${version}`]
    : ['--no-rewrite-relative-links']
  const options = ['--no-dependencies', ...links, '--allow-missing-repository', '--out', file]
  // vsce compares every file below its folder with .vscodeignore, which takes long with the editors in .cache.
  const copy = mkdtempSync(join(tmpdir(), 'whichrule-pack-'))
  const named = readFileSync(`${root}.vscodeignore`, 'utf8').match(/(?<=^!)[^*\r\n]+/gm)
  for (const path of ['.vscodeignore', ...named]) cpSync(root + path, join(copy, path), { recursive: true })
  addRepository(copy)
  removeNpmFields(copy)
  const page = withFirstSteps(readFileSync(`${root}README.md`, 'utf8'))
  writeFileSync(`${copy}/README.md`, address ? withSiteLink(page) : withoutLocalLinks(page))
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [`${root}node_modules/@vscode/vsce/vsce`, 'package', ...options],
    {
      cwd: copy,
      encoding: 'utf8',
    },
  )
  rmSync(copy, { recursive: true })
  if (status !== 0) throw new Error(`vsce package failed:\n${stdout}${stderr}`)
  return file
}

/** Writes the npm package into a folder and returns its path. It has files from outside of server/, so a copy is packed. */
export function packageLibrary(folder = root) {
  const copy = mkdtempSync(join(tmpdir(), 'whichrule-pack-'))
  const file = `${name}-${version}.tgz`
  try {
    for (const path of ['package.json', 'THIRD_PARTY_NOTICES.txt', 'bin', 'dist'])
      cpSync(`${root}server/${path}`, join(copy, path), { recursive: true })
    for (const path of ['docs', 'skills', 'CHANGELOG.md', 'LICENSE', 'NOTICE', 'SECURITY.md'])
      cpSync(root + path, join(copy, path), { recursive: true })
    const page = withInstallAdvice(readFileSync(`${root}server/README.md`, 'utf8'))
    writeFileSync(join(copy, 'README.md'), withSiteLink(page))
    addRepository(copy)
    writePublicTypes(copy)
    execSync('npm pack --silent', { cwd: copy })
    cpSync(join(copy, file), join(folder, file))
    return join(folder, file)
  } finally {
    rmSync(copy, { recursive: true })
  }
}

/**
 * Writes the source maps of all bundles into one archive for resolve-stack.mjs, and returns its path. It is not a .tgz
 * file, because the release workflow publishes those to npm.
 */
export function packageSourceMaps(folder = root) {
  const paths = ['server/dist', 'client/dist']
    .flatMap(dist =>
      readdirSync(root + dist, { recursive: true }).map(path => posix.join(dist, path.replaceAll('\\', '/'))),
    )
    .filter(path => path.endsWith('.map'))
  const file = join(folder, `${name}-${version}-source-maps.zip`)
  writeFileSync(file, zipSync(Object.fromEntries(paths.map(path => [path, readFileSync(root + path)]))))
  return file
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [, , file] = process.argv
  console.log(packageExtension(file && resolve(file)))
  if (!file) console.log(`${packageLibrary()}\n${packageSourceMaps()}`)
}
