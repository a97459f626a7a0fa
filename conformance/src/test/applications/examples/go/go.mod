module example/places

go 1.26
