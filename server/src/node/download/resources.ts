/** Gets a remote resource of a kustomization with the installed kubectl, which runs Git for a folder in a repository. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RemoteResources } from '../../api/download.ts'
import { type Isolation, runToolIsolated } from '../targets/run-tool.ts'
import { RESOURCES_FILE } from './cache.ts'
import { createGitEnvironment } from './git-environment.ts'
import type { EntryFiles } from './store.ts'
import { toSafeUrl } from './validate.ts'

export async function downloadResources({ url }: RemoteResources, isolation: Isolation): Promise<EntryFiles> {
  const kustomization = JSON.stringify({ resources: [toSafeUrl(url)] })
  const folder = join(isolation.cwd, 'kustomization')
  mkdirSync(folder)
  writeFileSync(join(folder, 'kustomization.yaml'), kustomization)
  const built = await runToolIsolated('kubectl', ['kustomize', folder], { ...isolation, env: createGitEnvironment() })
  return new Map([[RESOURCES_FILE, built]])
}
