/** The options that name the input of a command. */

/** For the commands that cannot use the output of another program. */
export const IN_PROCESS_OPTIONS = {
  filename: { short: 'f', value: 'PATH', multiple: true, isPath: true, description: 'The same as PATH.' },
  kustomize: {
    short: 'k',
    value: 'DIR',
    multiple: true,
    isPath: true,
    description: 'Build this kustomization, or everything that Flux or Argo CD deploys from this folder.',
  },
  helm: { value: 'CHART', isPath: true, description: 'Render this chart.' },
  values: { value: 'FILE', multiple: true, isPath: true, description: 'A values file for the chart.' },
  set: { value: 'K=V', multiple: true, description: 'A value for the chart.' },
  release: { value: 'NAME', description: 'The release name of the chart.' },
  target: {
    value: 'NAME',
    description: 'Use only this chart, overlay or other target. "whichrule targets" lists the names.',
  },
} as const

export const INPUT_OPTIONS = {
  ...IN_PROCESS_OPTIONS,
  external: {
    description: 'Build the kustomization or chart with your kubectl or Helm, for example if it has remote resources.',
  },
  context: {
    value: 'NAME',
    description: 'Read the objects of the live cluster with this kubectl context, except Secrets and ConfigMaps.',
  },
} as const
