// Command gitops-health prints how kstatus and the Argo CD health check judge objects.
// GitOpsHealthTest runs it. The Lua interpreter is the one that Argo CD embeds.
//
// Usage: gitops-health HEALTH-CHECK.lua OBJECT.json...
package main

import (
	"fmt"
	"log"
	"os"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	luajson "layeh.com/gopher-json"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: gitops-health HEALTH-CHECK.lua OBJECT.json...")
	}
	for _, file := range os.Args[2:] {
		object, err := os.ReadFile(file)
		check(err)
		fmt.Println(kstatus(object), argoHealth(os.Args[1], object))
	}
}

func kstatus(object []byte) status.Status {
	var parsed unstructured.Unstructured
	check(parsed.UnmarshalJSON(object))
	result, err := status.Compute(&parsed)
	check(err)
	return result.Status
}

func argoHealth(script string, object []byte) string {
	// Argo CD withholds most standard libraries by default.
	vm := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer vm.Close()
	lua.OpenBase(vm)
	parsed, err := luajson.Decode(vm, object)
	check(err)
	vm.SetGlobal("obj", parsed)
	check(vm.DoFile(script))
	return vm.GetField(vm.Get(-1), "status").String()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
