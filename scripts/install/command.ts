import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

const run = promisify(execFile)

/** Runs a program without output and returns what it printed. An error contains its output. */
export async function command(program: string, args: readonly string[], options: CommandOptions = {}): Promise<string> {
  try {
    const { stdout } = await run(program, [...args], {
      cwd: options.cwd,
      env: { ...process.env, ...options.env },
      maxBuffer: 64 * 1024 * 1024,
    })
    return stdout
  } catch (error) {
    const { stdout = '', stderr = '' } = error as { stdout?: string; stderr?: string }
    throw new Error(`${program} ${args.join(' ')} failed:\n${stderr.slice(-4000)}${stdout.slice(-2000)}`, {
      cause: error,
    })
  }
}

/** Runs npm like `command`. On Windows, npm is a batch file, which only a shell can start. */
export const npm = (args: readonly string[], options?: CommandOptions): Promise<string> =>
  process.platform === 'win32'
    ? command('cmd.exe', ['/d', '/c', 'npm', ...args], options)
    : command('npm', args, options)

interface CommandOptions {
  readonly cwd?: string
  readonly env?: Readonly<Record<string, string>>
}
