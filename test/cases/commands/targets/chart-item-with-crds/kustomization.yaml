helmCharts:
- name: tug
  releaseName: tug
  includeCRDs: true
