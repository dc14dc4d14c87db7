import { readHelmCommands } from './commands/read-commands.ts'
import { readHelmfiles } from './helmfile/read-helmfiles.ts'
import type { LazyInstallerReader } from './installation.ts'
import { readOtherTools } from './other-tools.ts'
import { listSkippedInstallers } from './skipped-files.ts'
import { readTerraform } from './terraform/read-terraform.ts'

/** Numbers the installations that have the same name. */
const withUniqueNames = (read: LazyInstallerReader): LazyInstallerReader =>
  function* (files) {
    const names = new Set<string>()
    for (const installation of read(files)) {
      let { name } = installation
      for (let count = 2; names.has(name); count++) name = `${installation.name}#${count}`
      names.add(name)
      yield name === installation.name ? installation : { ...installation, name }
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
