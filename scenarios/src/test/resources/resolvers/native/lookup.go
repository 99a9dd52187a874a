// Prints the addresses of each name, and the peer of a connection to localhost:5432.
package main

import (
	"fmt"
	"net"
	"os"
)

func main() {
	for _, name := range os.Args[1:] {
		addresses, err := net.LookupHost(name)
		if err != nil {
			panic(err)
		}
		for _, address := range addresses {
			fmt.Println(name, address)
		}
	}
	connection, err := net.Dial("tcp", "localhost:5432")
	if err != nil {
		panic(err)
	}
	fmt.Println("peer", connection.RemoteAddr().(*net.TCPAddr).IP)
}
