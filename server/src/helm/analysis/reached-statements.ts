/** Finds the statements that a release runs. */

import type { Task } from '../../base/task.ts'
import { createRenderBudget, RenderError } from '../model/failure.ts'
import { attemptWithinRepository } from '../model/repository-budget.ts'
import type { ChartFile, Release } from '../model/types.ts'
import type { Chart } from '../render/chart.ts'
import { collectDefinitions, planRendering, runTemplate, withStubs } from '../render/plan.ts'
import type { Statement } from '../template/parse.ts'

/** Runs the selected templates. It goes on after `required`, `fail` and a missing helper. Another failure ends only its template. */
export function* findReachedStatements(
  chart: Chart,
  release: Release,
  isSelected: (template: ChartFile) => boolean,
): Task<ReadonlySet<Statement>> {
  const reached = new Set<Statement>()
  const budget = createRenderBudget()
  const attempt = <T>(work: () => T) => attemptWithinRepository(chart.budget, budget, work)
  const inputs = attempt(() => {
    const plan = planRendering(chart.loaded, release)
    return { templates: plan.templates, definitions: collectDefinitions(plan) }
  })
  if (inputs instanceof RenderError) return reached
  const tracer = { onStatement: (statement: Statement) => void reached.add(statement), onBranch() {} }
  for (const template of inputs.templates.filter(({ file }) => isSelected(file))) {
    const definitions = withStubs(inputs.definitions, template, { ...release, stubHelper: () => 'x' })
    attempt(() => runTemplate(template, definitions, { onStop() {}, tracer }))
    yield
  }
  return reached
}
