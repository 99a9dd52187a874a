rootProject.name = "own-code"
