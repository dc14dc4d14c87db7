import { readHelmCommands } from './commands/read-commands.ts'
import { readHelmfiles } from './helmfile/read-helmfiles.ts'
import { readOtherTools } from './other-tools.ts'
import type { LazyInstallerReader } from './plan.ts'
import { listSkippedInstallers } from './skipped-files.ts'
import { readTerraform } from './terraform/read-terraform.ts'

/** Numbers the plans that have the same name. */
const withUniqueNames = (read: LazyInstallerReader): LazyInstallerReader =>
  function* (files) {
    const names = new Set<string>()
    for (const plan of read(files)) {
      let { name } = plan
      for (let count = 2; names.has(name); count++) name = `${plan.name}#${count}`
      names.add(name)
      yield name === plan.name ? plan : { ...plan, name }
    }
  }

/** A further installer is one more reader in this list. */
export const INSTALLER_READERS: readonly LazyInstallerReader[] = [
  readHelmCommands,
  readHelmfiles,
  readTerraform,
  readOtherTools,
  listSkippedInstallers,
].map(withUniqueNames)
