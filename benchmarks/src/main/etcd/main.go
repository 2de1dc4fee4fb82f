// This program is an unmodified etcd server, built from etcd's Go module for `./bench cluster etcd`.
package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	etcdmain.Main(os.Args)
}
