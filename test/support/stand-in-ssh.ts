import { chmodSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { folderWith } from './cli/in-process.ts'

/** Creates a program named "ssh" that connects to nothing. It runs the server's command on local files. */
export function createStandInSsh() {
  const program = join(
    folderWith({ ssh: '#!/bin/sh\nfor last; do [ "$last" = -G ] && exit; done\n: > "$0.ran"\nexec sh -c "$last"\n' }),
    'ssh',
  )
  chmodSync(program, 0o755)
  return { program, hasRun: () => existsSync(`${program}.ran`) }
}
