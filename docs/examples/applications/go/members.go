// Members keeps a list in a JSON file. Without ATOMIC=true, it overwrites the file in place.
package main

import (
	"encoding/json"
	"io"
	"log"
	"net/http"
	"os"
	"sync"
)

const file = "members.json"

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func write(name string, data []byte) {
	out, err := os.Create(name)
	must(err)
	_, err = out.Write(data)
	must(err)
	must(out.Sync())
	must(out.Close())
}

func save(data []byte) {
	if os.Getenv("ATOMIC") == "true" {
		write(file+".new", data)
		must(os.Rename(file+".new", file))
	} else {
		write(file, data)
	}
	directory, err := os.Open(".")
	must(err)
	must(directory.Sync())
	must(directory.Close())
}

func main() {
	var lock sync.Mutex
	members := []string{}
	if data, err := os.ReadFile(file); err == nil && len(data) > 0 {
		must(json.Unmarshal(data, &members))
	}
	http.HandleFunc("/members", func(response http.ResponseWriter, request *http.Request) {
		name, err := io.ReadAll(request.Body)
		if err != nil {
			return
		}
		lock.Lock()
		defer lock.Unlock()
		if request.Method == http.MethodPost {
			members = append(members, string(name))
			data, _ := json.Marshal(members)
			save(data)
		} else {
			json.NewEncoder(response).Encode(members)
		}
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}
