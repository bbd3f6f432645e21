kind: Skyhook
metadata: {name: tuning, generation: 1}
spec:
  packages:
    app: {version: 1.0.0, image: example/app}
