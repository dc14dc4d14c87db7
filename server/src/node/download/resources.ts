/** Gets a remote resource of a kustomization with the installed kubectl, which runs Git for a folder in a repository. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RemoteResources } from '../../api/download.ts'
import { type Isolation, runToolIsolated } from '../deployments/run-tool.ts'
import { RESOURCES_FILE } from './cache.ts'
import type { EntryFiles } from './store.ts'
import { toSafeUrl } from './validate.ts'

/** These also apply to what a remote kustomization names, which Whichrule never sees. */
const GIT_ENVIRONMENT = {
  // kustomize passes "?ref=--upload-pack=COMMAND" to Git as an option. Over SSH or for a local path, Git runs the command.
  GIT_ALLOW_PROTOCOL: 'https:http',
  // No one could answer a question for a password.
  GIT_TERMINAL_PROMPT: '0',
  GIT_ASKPASS: '',
  GCM_INTERACTIVE: 'never',
  // In a hook of Git, these would direct the checkout into the user's repository.
  GIT_DIR: undefined,
  GIT_COMMON_DIR: undefined,
  GIT_WORK_TREE: undefined,
  GIT_INDEX_FILE: undefined,
  GIT_OBJECT_DIRECTORY: undefined,
}

export async function downloadResources({ url }: RemoteResources, isolation: Isolation): Promise<EntryFiles> {
  const kustomization = JSON.stringify({ resources: [toSafeUrl(url)] })
  const folder = join(isolation.cwd, 'kustomization')
  mkdirSync(folder)
  writeFileSync(join(folder, 'kustomization.yaml'), kustomization)
  const built = await runToolIsolated('kubectl', ['kustomize', folder], { ...isolation, env: GIT_ENVIRONMENT })
  return new Map([[RESOURCES_FILE, built]])
}
