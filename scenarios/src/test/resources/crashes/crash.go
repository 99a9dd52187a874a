// Fails in the way that its argument names, after a second.
package main

import (
	"log"
	"os"
	"runtime/debug"
	"sync"
	"time"
)

func main() {
	time.Sleep(time.Second)
	var orders map[string]int
	switch os.Args[1] {
	case "panics":
		go func() { orders["a"] = 1 }()
	case "asserts":
		panic("assertion failed: the balance is negative")
	case "unlocks":
		new(sync.Mutex).Unlock()
	case "recovers":
		defer func() { log.Printf("\npanic: %v\n\n%s", recover(), debug.Stack()) }()
		orders["a"] = 1
	}
	time.Sleep(time.Second)
}
