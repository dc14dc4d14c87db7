/** The launch configurations and tasks in .vscode/ refer to existing files and scripts. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const read = (file: string) => JSON.parse(readFileSync(`${root}/${file}`, 'utf8'))
const launch = readFileSync(`${root}/.vscode/launch.json`, 'utf8')
const { configurations, compounds } = read('.vscode/launch.json') as Record<
  'configurations' | 'compounds',
  { preLaunchTask?: string; port?: number }[]
>
const { tasks } = read('.vscode/tasks.json') as { tasks: { label: string; script: string }[] }

test('folders that VS Code opens exist', () => {
  const paths = Array.from(launch.matchAll(/\$\{workspaceFolder\}\/([\w/-]+)["/]/g), ([, path = '']) => path)
  assert.ok(paths.includes('examples'), paths.join())
  // Built files appear later.
  for (const path of paths.map(path => path.replace(/\/dist\b.*/, ''))) assert.ok(existsSync(`${root}/${path}`), path)
})

test('each task runs an npm script that exists', () => {
  const { scripts } = read('package.json') as { scripts: Record<string, string> }
  assert.ok(tasks.length > 0)
  for (const { script } of tasks) assert.ok(script in scripts, script)
})

test('each task that runs before debugging exists', () => {
  const needed = [...configurations, ...compounds].flatMap(({ preLaunchTask = [] }) => preLaunchTask)
  assert.ok(needed.length > 0)
  for (const label of needed)
    assert.ok(
      tasks.some(task => task.label === label),
      label,
    )
})

test('the debugger attaches to the port on which the extension starts the server', () => {
  const [port] = configurations.flatMap(({ port = [] }) => port)
  assert.match(readFileSync(`${root}/client/src/main.node.ts`, 'utf8'), new RegExp(`INSPECTOR_PORT = ${port}\\n`))
})
