// Package controller runs a Job for each Backup. Only its markers matter for this example.
package controller

import "context"

// BackupReconciler starts the Job of a Backup, and reports the result.
type BackupReconciler struct{}

// +kubebuilder:rbac:groups=backup.example.com,resources=backups,verbs=get;list;watch
// +kubebuilder:rbac:groups=backup.example.com,resources=backups/status,verbs=update
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create
// +kubebuilder:rbac:groups="",resources=persistentvolumeclaims,verbs=get;list;watch

// Reconcile brings one Backup up to date.
func (r *BackupReconciler) Reconcile(ctx context.Context, name string) error {
	return nil
}

// controller-gen ignores this marker, because no empty line follows it.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch
func (r *BackupReconciler) report(ctx context.Context, message string) {}
