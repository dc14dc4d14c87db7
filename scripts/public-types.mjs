/** The declarations of the npm package: one file for each entry, with only the types that its exports need. */
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { Extractor, ExtractorConfig } from '@microsoft/api-extractor'
import { root } from './setup.mjs'

const ENTRIES = ['index', 'cache']

/** Writes dist/index.d.ts and dist/cache.d.ts into a folder that has the package's package.json. */
export function writePublicTypes(packageFolder) {
  const declarationsFolder = join(packageFolder, 'declarations')
  emitAllDeclarations(declarationsFolder)
  for (const entry of ENTRIES) bundleDeclarations(packageFolder, declarationsFolder, `${entry}.d.ts`)
  rmSync(declarationsFolder, { recursive: true })
}

function emitAllDeclarations(folder) {
  const args = ['node_modules/typescript/bin/tsc', '-p', 'server/tsconfig.json', '--outDir', folder]
  execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
}

function bundleDeclarations(packageFolder, declarationsFolder, fileName) {
  const entryFile = join(declarationsFolder, fileName)
  const compilerOptions = { target: 'es2022', module: 'nodenext', types: [], skipLibCheck: true }
  const config = ExtractorConfig.prepare({
    packageJsonFullPath: join(packageFolder, 'package.json'),
    configObject: {
      projectFolder: packageFolder,
      mainEntryPointFilePath: entryFile,
      compiler: { overrideTsconfig: { compilerOptions, files: [entryFile] } },
      dtsRollup: { enabled: true, untrimmedFilePath: join(packageFolder, 'dist', fileName) },
      newlineKind: 'lf',
    },
  })
  // pre-commit reads the name of the packed file from standard output, so only problems are printed.
  const messageCallback = message => {
    message.handled = message.logLevel === 'info'
  }
  if (!Extractor.invoke(config, { messageCallback }).succeeded)
    throw new Error(`API Extractor could not bundle ${fileName}.`)
}
