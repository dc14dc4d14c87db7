import { run } from './run.ts'
import { openTerminal } from './terminal.ts'

// It is not an error if the reader closes the pipe early (`| head`).
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
  process.exit()
})

void run(process.argv.slice(2), openTerminal(process)).then(status => {
  process.exitCode = status
})
