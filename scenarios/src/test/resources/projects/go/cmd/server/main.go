// Keeps the guests of a form in memory, and describes its routes in Swagger 2.0.
package main

import (
	"encoding/json"
	"net/http"
	"os"
	"sync"
)

const api = `{"swagger": "2.0", "basePath": "/v1", "paths": {"/guests": {
	"post": {"parameters": [{"in": "formData", "name": "name", "type": "string"}], "responses": {}},
	"get": {"parameters": [{"in": "query", "name": "limit", "type": "integer"}],
		"responses": {"200": {"schema": {"type": "array", "items": {"$ref": "#/definitions/Guest"}}}}}}},
	"definitions": {"Guest": {"properties": {"name": {"type": "string"}}}}}`

func main() {
	var lock sync.Mutex
	guests := []map[string]string{}
	http.HandleFunc("/swagger/doc.json", func(w http.ResponseWriter, r *http.Request) { w.Write([]byte(api)) })
	http.HandleFunc("/v1/guests", func(w http.ResponseWriter, r *http.Request) {
		lock.Lock()
		defer lock.Unlock()
		if r.Method == "POST" {
			guests = append(guests, map[string]string{"name": r.PostFormValue("name")})
		} else {
			json.NewEncoder(w).Encode(guests)
		}
	})
	http.ListenAndServe(":"+os.Getenv("PORT"), nil)
}
