// Command flux-sync applies a manifest with Flux's own library, as a Kustomization does.
//
// Usage: flux-sync KUBECONFIG MANIFEST.yaml
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/utils"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: flux-sync KUBECONFIG MANIFEST.yaml")
	}
	cluster := must(client.New(must(clientcmd.BuildConfigFromFlags("", os.Args[1])), client.Options{}))
	objects := must(utils.ReadObjects(must(os.Open(os.Args[2]))))
	flux := ssa.NewResourceManager(cluster, nil, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})
	flux.SetOwnerLabels(objects, "hosts", "flux-system")

	// A Kustomization takes over what kubectl has written.
	options := ssa.DefaultApplyOptions()
	for _, operation := range []metav1.ManagedFieldsOperationType{"Apply", "Update"} {
		options.Cleanup.FieldManagers = append(options.Cleanup.FieldManagers, ssa.FieldManager{Name: "kubectl", OperationType: operation})
	}
	fmt.Println(must(flux.ApplyAll(context.Background(), objects, options)))
}
