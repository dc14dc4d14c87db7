import {
  anyStructSchema,
  boolSchema,
  integerSchema,
  listSchema,
  setByServer,
  structSchema,
  textListSchema,
  textMapSchema,
  textSchema,
  timeSchema,
  untilVersion,
} from './schema-terms.ts'

const ownerReference = structSchema(
  'An owner of this object. The object is garbage collected after all of its owners are deleted.',
  {
    apiVersion: textSchema("The owner's API version."),
    kind: textSchema("The owner's kind."),
    name: textSchema("The owner's name."),
    uid: textSchema("The owner's UID."),
    controller: boolSchema('Whether the owner is the controller of this object.'),
    blockOwnerDeletion: boolSchema('Whether foreground deletion of the owner waits for this object.'),
  },
)

const managedFields = structSchema('The fields that a manager set; written by the API server.', {
  apiVersion: textSchema('API version in which the fields were set.'),
  fieldsType: textSchema('Always FieldsV1.'),
  fieldsV1: anyStructSchema('The fields, as a set of paths.'),
  manager: textSchema('Name of the manager.'),
  operation: textSchema('Apply or Update.'),
  subresource: textSchema('Subresource that was written, if any.'),
  time: timeSchema('When the fields were last set.'),
})

/** metav1.ObjectMeta of k8s.io/apimachinery. */
export const objectMeta = structSchema('Name, labels, annotations and other metadata of the object.', {
  name: textSchema('Name of the object, unique for its kind in its namespace.'),
  namespace: textSchema('Namespace of the object.'),
  labels: textMapSchema('Key-value pairs that selectors can match.', 'At most 63 letters, digits, "-", "_" or ".".'),
  annotations: textMapSchema(
    'Key-value pairs with any text, for tools and people. Selectors cannot match them.',
    'Any text.',
  ),
  finalizers: textListSchema('Tasks that must be completed before the object is deleted.', 'Name of a finalizer.'),
  ownerReferences: listSchema('The owners of this object.', ownerReference),
  generateName: textSchema('Prefix for a name that the API server generates.'),
  clusterName: untilVersion('1.25', setByServer(textSchema('Not used; removed in Kubernetes 1.25.'))),
  creationTimestamp: setByServer(timeSchema('When the object was created; set by the API server.')),
  deletionGracePeriodSeconds: setByServer(integerSchema('Seconds until the object is deleted; set by the API server.')),
  deletionTimestamp: setByServer(timeSchema('When the object will be deleted; set by the API server.')),
  generation: setByServer(integerSchema('Number of the latest change to the desired state; set by the API server.')),
  managedFields: setByServer(listSchema('Which manager set which fields; written by the API server.', managedFields)),
  resourceVersion: setByServer(textSchema('Version of the stored object; set by the API server.')),
  selfLink: setByServer(textSchema('No longer set by the API server.')),
  uid: setByServer(textSchema('Unique ID of the object; set by the API server.')),
})
